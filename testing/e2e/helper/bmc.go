package main

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"log"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"sync"
	"time"
)

const system = "/redfish/v1/Systems/1"

// bmc is a Redfish simulator that really turns a node off and on, with the script cluster. The user is admin, and the password is secret.
func bmc(port, certificateFile, cluster, node, uuid string) error {
	var power sync.Mutex
	run := func(command string) string {
		power.Lock()
		defer power.Unlock()
		output, err := exec.Command(cluster, "node", command, node).CombinedOutput()
		if err != nil {
			log.Printf("%s: %v: %s", command, err, output)
		}
		return strings.TrimSpace(string(output))
	}
	routes := http.NewServeMux()
	routes.HandleFunc("GET /redfish/v1/{$}", func(answer http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(answer, `{"Systems": {"@odata.id": "/redfish/v1/Systems"}}`)
	})
	routes.HandleFunc("GET /redfish/v1/Systems", func(answer http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(answer, `{"Members": [{"@odata.id": %q}]}`, system)
	})
	routes.HandleFunc("GET "+system, func(answer http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(answer, `{"UUID": %q, "PowerState": %q, "Actions": {"#ComputerSystem.Reset": {"target": %q}}}`, uuid, run("state"), system+"/reset")
	})
	routes.HandleFunc("POST "+system+"/reset", func(answer http.ResponseWriter, request *http.Request) {
		var body struct{ ResetType string }
		json.NewDecoder(request.Body).Decode(&body)
		command, known := map[string]string{"ForceOff": "kill", "On": "boot"}[body.ResetType]
		if !known {
			answer.WriteHeader(http.StatusBadRequest)
			return
		}
		log.Println(time.Now().UTC().Format(time.RFC3339Nano), node, body.ResetType)
		go run(command) // Like a real BMC, it responds before the state has changed.
		answer.WriteHeader(http.StatusNoContent)
	})

	certificate, err := selfSigned()
	if err != nil {
		return err
	}
	listener, err := tls.Listen("tcp", ":"+port, &tls.Config{Certificates: []tls.Certificate{certificate}})
	if err != nil {
		return err
	}
	if err := os.WriteFile(certificateFile, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate.Certificate[0]}), 0o644); err != nil {
		return err
	}
	return http.Serve(listener, http.HandlerFunc(func(answer http.ResponseWriter, request *http.Request) {
		if user, password, _ := request.BasicAuth(); user != "admin" || password != "secret" {
			answer.WriteHeader(http.StatusUnauthorized)
			return
		}
		// Real BMCs reject a correct password now and then. A test requests that by creating this file.
		if os.Remove(certificateFile+".refuse") == nil {
			log.Println(node, "Refused")
			answer.WriteHeader(http.StatusUnauthorized)
			return
		}
		routes.ServeHTTP(answer, request)
	}))
}

// selfSigned returns a certificate that does not name the server's address, as BMCs have them.
func selfSigned() (tls.Certificate, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return tls.Certificate{}, err
	}
	template := &x509.Certificate{Subject: pkix.Name{CommonName: "bmc"}, NotBefore: time.Now(), NotAfter: time.Now().AddDate(1, 0, 0)}
	der, err := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}, err
}
