// Package members adds hosts to a cluster, and manages the cluster's own SSH key on them: it authorizes, replaces and revokes that key.
package members
