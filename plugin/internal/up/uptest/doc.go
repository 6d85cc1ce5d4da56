// Package uptest has the objects that the tests of several packages of "up" share. Only tests import it.
package uptest
