package release

// NextVersion is the version that this checkout will be released as. It is the only definition: "make release" and the test
// environment read it, and "make generate" writes it into the docs. It must be higher than every release in test/releases.
const NextVersion = "v0.11.0"
