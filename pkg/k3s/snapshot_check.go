package k3s

import (
	"errors"
	"fmt"
	"net"
	"net/url"
	"regexp"
	"strings"
	"time"
	_ "time/tzdata" // A schedule can name a time zone, and the operator's image has no zone database.

	"github.com/robfig/cron/v3"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// ParseSchedule parses a snapshot schedule with the parser that K3s uses.
func ParseSchedule(schedule string) (cron.Schedule, error) {
	if !strings.Contains(schedule, " ") && strings.Contains(schedule, "TZ=") {
		// Return an error here, because the cron parser would panic on a schedule that consists only of a time zone.
		return nil, errors.New("the schedule has a time zone but no cron fields")
	}
	return cron.ParseStandard(schedule)
}

// CheckSnapshotSettings returns a message for each setting that would prevent K3s from saving or uploading snapshots. These
// mistakes are easy to miss, because K3s still starts. The messages do not quote URLs, which can contain passwords.
func CheckSnapshotSettings(spec *bootstrapv1.KThreesConfigSpec) []string {
	settings := SnapshotSettingsOf(spec, S3Credentials{})
	var problems []string
	add := func(name, problem string) {
		problems = append(problems, sourceOf(spec, snapshotDropIns(spec), name)+" "+problem)
	}
	if problem := scheduleProblem(settings.Schedule); problem != "" && !settings.Disabled {
		add("etcd-snapshot-schedule-cron", problem)
	}
	bucket := settings.Bucket
	if bucket == nil {
		return problems
	}
	if !isS3Endpoint(bucket.Endpoint) {
		add("etcd-s3-endpoint", "must be a host or host:port, without a scheme or a path")
	}
	if !isBucketName(bucket.Bucket) {
		add("etcd-s3-bucket", "must be a bucket name of 3 to 63 characters, without a scheme or a folder")
	}
	if !isS3Proxy(bucket.Proxy) {
		add("etcd-s3-proxy", `must be a URL with a scheme and a host, or "none"`)
	}
	if settings.Timeout <= 0 {
		add("etcd-s3-timeout", "must be greater than zero")
	}
	return problems
}

func scheduleProblem(schedule string) string {
	const example = `Use five fields, such as "0 */6 * * *", with weekdays from 0 to 6`
	times, err := ParseSchedule(schedule)
	if err != nil {
		return fmt.Sprintf("%q cannot be parsed: %v. %s", schedule, err, example)
	}
	// Reject a schedule that never fires, such as February 30. Next looks only five years ahead, so start in a leap year to be
	// sure that a schedule for February 29 is accepted.
	if times.Next(time.Date(2000, time.January, 1, 0, 0, 0, 0, time.UTC)).IsZero() {
		return fmt.Sprintf("%q matches no date. %s", schedule, example)
	}
	return ""
}

// isS3Endpoint validates an endpoint as minio-go does. K3s uses that S3 client, which prepends the scheme itself.
func isS3Endpoint(endpoint string) bool {
	u, err := url.Parse("https://" + endpoint)
	if err != nil || u.Path != "" && u.Path != "/" {
		return false
	}
	host := u.Hostname()
	return net.ParseIP(host) != nil ||
		host != "" && host[0] != '.' && strings.Trim(host, "-_") == host && !strings.ContainsAny(host, "~!$&*()+=[]\"';:<>")
}

var bucketNameForm = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._:-]{1,61}[A-Za-z0-9]$`)

// isBucketName validates a bucket name as minio-go does, which accepts more names than Amazon S3.
func isBucketName(name string) bool {
	return bucketNameForm.MatchString(name) && net.ParseIP(name) == nil &&
		!strings.Contains(name, "..") && !strings.Contains(name, ".-") && !strings.Contains(name, "-.")
}

func isS3Proxy(proxy string) bool {
	u, err := url.Parse(proxy)
	return proxy == "" || proxy == "none" || err == nil && u.Scheme != "" && u.Host != ""
}
