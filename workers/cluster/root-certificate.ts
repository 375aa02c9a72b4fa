// The certificate of the cluster's own authority, as `kubeadm init` makes it: for ten years from when virtual time begins.
// It is the same in every cluster: what kubeadm would draw is drawn once, and its key is no secret (lib/x509).

export const rootCertificate = `-----BEGIN CERTIFICATE-----
MIIDBTCCAe2gAwIBAgIIGjfbecd9xPEwDQYJKoZIhvcNAQELBQAwFTETMBEGA1UE
AxMKa3ViZXJuZXRlczAeFw0yNTEyMzEyMzU1MDBaFw0zNTEyMzAwMDAwMDBaMBUx
EzARBgNVBAMTCmt1YmVybmV0ZXMwggEiMA0GCSqGSIb3DQEBAQUAA4IBDwAwggEK
AoIBAQDpxNz25tCmWYCoYyX4tB0ud0L1cvU5A8guEl2Oez7MVNJU+fY5exvWJngj
GWtZQ0GSQzNwCo7CFjhnlhmqbU+NGDk/SONO+X9GWrvBZJdZrm6v0J+a/00Zl2k8
9tHnEvVFQr0rbfbcSuDwQf5iQtPGh7V0NWehoD8/dqbDdjuCAajMnTvYdLIdQH7q
+GAvlZHfwdUy6v/Mhc9b06V4pHjdRpX6kLeizD7kV9kuXvTLEAGtjUmSOWWR3KQQ
RocJnoH6833LKV/pbLu1V0cIiPf/e+D/ajVrPBBcS0wktvDO7z8Dug/fiAAN/7k6
3OdSoTLCkOGjz0+X/L7JeGDjQ+GDAgMBAAGjWTBXMA4GA1UdDwEB/wQEAwICpDAP
BgNVHRMBAf8EBTADAQH/MB0GA1UdDgQWBBSTk1ZmfyEIu9p7dEOG5FzdR9xvlTAV
BgNVHREEDjAMggprdWJlcm5ldGVzMA0GCSqGSIb3DQEBCwUAA4IBAQBeX1rUvANf
UIeCCxibxhM0x6UBxGkq3lD9E3uIBQo3tFbVU7ROceYQkN4c+PZ+2vRb0SJkd8Ey
0AZQcSjHCek0ZzoIlPCgvVBWOv7YcKzytGB4R4RTLpRQqLaHSDVk7zRXHDF07BG/
kJiz7LiyUSr0vpVYJOf3WNCmA2zoik4QtMYlbVTXTypQb5OCmAul4jTyVB1EllVa
ULvVjAjgvTC0rqpANKe5GxCJkg54naEc9L8U/+Q/6NfQS/fpqBfqITTfHjUUNKky
UDCyMFg9ZHS0znNlBFd54lDsArnIg3lxNCi2t/SUTrWQkbOeOBIFLPTLIPWk0Ay9
0NGupWh+snG0
-----END CERTIFICATE-----
`
