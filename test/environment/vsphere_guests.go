//go:build linux

package environment

import (
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// These files of a guest hold its guestinfo, as the variables that cloud-init's VMware datasource reads in a container.
const (
	configuredGuestInfo = "/etc/guestinfo.env"
	// GuestInfoOfGuest has the values that the guest has set. Removing it restores those of the virtual machine's configuration.
	GuestInfoOfGuest = "/var/lib/guestinfo.env"
)

// guestInfoDropIn applies to all services of cloud-init.
const guestInfoDropIn = `[Service]
Environment=VMX_GUESTINFO=true
EnvironmentFile=` + configuredGuestInfo + `
EnvironmentFile=-` + GuestInfoOfGuest + `
ExecStartPre=/usr/bin/install -C /opt/rpctool.sh /usr/local/bin/vmware-rpctool
`

//go:embed docker/rpctool.sh
var rpcToolScript []byte

// RunGuests stands in for the hypervisor until the context ends. A virtual machine has a container of the same name while it is powered on.
func (v *VCenter) RunGuests(ctx context.Context) error {
	var running []string
	for range time.Tick(2 * time.Second) {
		poweredOn, err := v.VirtualMachines(ctx, "*", "-runtime.powerState", "poweredOn")
		if ctx.Err() != nil {
			poweredOn, err = nil, nil
		} else if err != nil {
			// The search fails if a virtual machine is deleted meanwhile.
			continue
		}
		for _, name := range running {
			if !slices.Contains(poweredOn, name) {
				_, err = v.engine.Docker(context.WithoutCancel(ctx), "rm", "--force", "--volumes", name)
			}
		}
		for _, name := range poweredOn {
			if !slices.Contains(running, name) {
				err = errors.Join(err, v.boot(ctx, name))
			}
		}
		if running = poweredOn; err != nil || ctx.Err() != nil {
			return err
		}
	}
	return nil
}

// boot starts the guest of a virtual machine, and reports its address and host name as VMware Tools would.
func (v *VCenter) boot(ctx context.Context, name string) error {
	guestInfo, err := v.guestInfo(ctx, name)
	if err != nil {
		return err
	}
	v.booted = append(v.booted, name)
	guest, err := v.engine.startInstance(ctx, len(v.booted), name, map[string][]byte{
		configuredGuestInfo: guestInfo,
		"/opt/rpctool.sh":   rpcToolScript,
		"/etc/systemd/system/cloud-.service.d/guestinfo.conf": []byte(guestInfoDropIn),
		"/etc/cloud/cloud.cfg.d/99-vmware.cfg":                []byte("datasource_list: [VMware]\n"),
	})
	if err != nil {
		return err
	}
	guest.CollectPodLogs(ctx)
	_, err = v.govc(ctx, "vm.change", "-vm", name, "-e", "SET.guest.ipAddress="+guest.Address().String(), "-e", "SET.guest.hostName="+name)
	return err
}

// UpdateGuestInfo passes the current guestinfo of a virtual machine's configuration to its guest. A hypervisor does that at each change.
func (v *VCenter) UpdateGuestInfo(ctx context.Context, name string) error {
	guestInfo, err := v.guestInfo(ctx, name)
	if err != nil {
		return err
	}
	return writeFiles(filepath.Join(v.engine.data, "seeds", name), map[string][]byte{configuredGuestInfo: guestInfo})
}

// guestInfo returns the content of configuredGuestInfo.
func (v *VCenter) guestInfo(ctx context.Context, name string) (variables []byte, err error) {
	printed, err := v.govc(ctx, "object.collect", "-json", "/DC0/vm/"+name, "config.extraConfig")
	if err != nil {
		return nil, err
	}
	var properties []struct {
		Val struct {
			Options []struct{ Key, Value string } `json:"_value"`
		}
	}
	if err := json.Unmarshal([]byte(printed), &properties); err != nil {
		return nil, fmt.Errorf("reading the guestinfo of %s: %w", name, err)
	}
	for _, option := range properties[0].Val.Options {
		if strings.HasPrefix(option.Key, "guestinfo.") {
			variables = fmt.Appendf(variables, "VMX_%s=%s\n", strings.ToUpper(strings.ReplaceAll(option.Key, ".", "_")), option.Value)
		}
	}
	return variables, nil
}
