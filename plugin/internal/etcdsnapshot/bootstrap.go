package etcdsnapshot

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/pbkdf2"
	"crypto/sha1"
	"encoding/base64"
	"encoding/json"
	"strings"

	"github.com/capk3s/capk3s/pkg/k3s"
)

// Bootstrap describes the files that a restore takes from the snapshot.
type Bootstrap struct {
	// ServerCA and ClientCA are PEM bundles.
	ServerCA, ClientCA []byte

	// Encrypted is true if the servers had a configuration for secrets encryption. Secretbox is true if its key has that type.
	Encrypted, Secretbox bool
}

// Open decrypts K3s' bootstrap data with the password of a server token. It returns nil if the snapshot needs a different token.
func (c *Content) Open(password string) *Bootstrap {
	plain, err := decrypt(password, c.bootstrap[k3s.TokenHash(password)])
	var files map[string]struct{ Content []byte }
	if err != nil || json.Unmarshal(plain, &files) != nil {
		return nil
	}
	encryption := files["EncryptionConfig"].Content
	return &Bootstrap{
		ServerCA: files["ServerCA"].Content, ClientCA: files["ClientCA"].Content,
		Encrypted: len(encryption) > 0, Secretbox: bytes.Contains(encryption, []byte(`"secretbox"`)),
	}
}

// decrypt reads SALT:BASE64, which has the nonce and the ciphertext of AES-GCM. K3s chooses these parameters.
func decrypt(password string, stored []byte) ([]byte, error) {
	salt, encoded, _ := strings.Cut(string(stored), ":")
	sealed, err := base64.StdEncoding.DecodeString(encoded)
	if err != nil {
		return nil, err
	}
	key, err := pbkdf2.Key(sha1.New, password, []byte(salt), 4096, 32)
	if err != nil {
		return nil, err
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	gcm, err := cipher.NewGCMWithRandomNonce(block)
	if err != nil {
		return nil, err
	}
	return gcm.Open(nil, nil, sealed, nil)
}
