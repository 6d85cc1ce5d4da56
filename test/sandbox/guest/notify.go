//go:build linux

package guest

import (
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
)

// listenNotify opens the socket of sd_notify. Each message on it carries the ID of the process that sent it.
func listenNotify(path string) (*net.UnixConn, error) {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return nil, fmt.Errorf("creating the notify directory: %w", err)
	}
	_ = os.Remove(path) // An earlier attempt may have left it.
	conn, err := net.ListenUnixgram("unixgram", &net.UnixAddr{Name: path, Net: "unixgram"})
	if err != nil {
		return nil, fmt.Errorf("opening the notify socket: %w", err)
	}
	if err := passCredentials(conn); err != nil {
		conn.Close()
		return nil, fmt.Errorf("configuring the notify socket: %w", err)
	}
	return conn, nil
}

func passCredentials(conn *net.UnixConn) error {
	raw, err := conn.SyscallConn()
	if err != nil {
		return err
	}
	var setErr error
	err = raw.Control(func(fd uintptr) { setErr = syscall.SetsockoptInt(int(fd), syscall.SOL_SOCKET, syscall.SO_PASSCRED, 1) })
	return errors.Join(err, setErr)
}

// awaitReady calls ready when the main process sends READY=1, and returns when the socket is closed. It ignores other
// processes, as systemd does by default.
func awaitReady(conn *net.UnixConn, mainPID int, ready func()) {
	message, control := make([]byte, 4096), make([]byte, syscall.CmsgSpace(syscall.SizeofUcred))
	for {
		n, controlLength, _, _, err := conn.ReadMsgUnix(message, control)
		if err != nil {
			return
		}
		if senderOf(control[:controlLength]) == mainPID && slices.Contains(strings.Split(string(message[:n]), "\n"), "READY=1") {
			ready()
		}
	}
}

// senderOf returns the process ID in a control message, or 0 if it has none.
func senderOf(control []byte) int {
	messages, err := syscall.ParseSocketControlMessage(control)
	if err != nil || len(messages) == 0 {
		return 0
	}
	credentials, err := syscall.ParseUnixCredentials(&messages[0])
	if err != nil {
		return 0
	}
	return int(credentials.Pid)
}
