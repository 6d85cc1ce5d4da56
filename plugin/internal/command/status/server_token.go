package status

import (
	"context"
	"fmt"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// serverTokenWarnings returns a warning if new workers would get the server token, as after a takeover from cluster-api-k3s. It
// returns none if that cannot be determined, because the rest of the status is still useful.
func serverTokenWarnings(ctx context.Context, s *target.Scope) []string {
	stored, err := token.Stored(ctx, s.Client, client.ObjectKeyFromObject(s.Cluster))
	if err != nil || stored.Agent != "" {
		return nil
	}
	workers, err := s.SharedTokenWorkers(ctx)
	if err != nil || len(workers) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("New workers of %s get the server token, which can read the CA keys, because Secret %s has no agent token. "+
		"To add one, see %s", strings.Join(workers, ", "), token.SecretName(s.Cluster.Name), target.AgentTokenProcedure)}
}
