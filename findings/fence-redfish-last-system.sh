#!/usr/bin/env bash
# fence-agents 4.12.1: without systems_uri, fence_redfish turns off the last system that a BMC lists, and reports success.
#
# The parameter is optional. If one BMC manages several systems, as in a blade chassis, the agent neither refuses nor warns: its search keeps
# the last member of the collection. A cluster then believes that a machine is off while it still runs, and loses a healthy one.
#
# Needs Debian 12 with python3 and openssl. Takes 10 s. Exit status: 0 as described, 1 it behaves differently now, 2 it could not be tried.
set -euo pipefail

readonly VERSION=4.12.1-1
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
cd "$directory"

{
  apt-get download "fence-agents=$VERSION" python3-{pycurl,pexpect,ptyprocess,requests,urllib3,certifi,chardet,charset-normalizer,idna,six} &&
    for package in *.deb; do dpkg-deb -x "$package" root; done &&
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout key.pem -out cert.pem
} >log 2>&1 || { cat log >&2; exit 2; }
export PYTHONPATH=$PWD/root/usr/share/fence:$PWD/root/usr/lib/python3/dist-packages no_proxy='*'
/usr/bin/python3 root/usr/sbin/fence_redfish --version >/dev/null || exit 2

seen=$(/usr/bin/python3 - <<'PYTHON'
import http.server, json, ssl, subprocess, sys, threading

SYSTEMS = "/redfish/v1/Systems"
power = {f"{SYSTEMS}/{name}": "On" for name in ("first", "second", "third")}

class Bmc(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path in power:
            self.reply({"PowerState": power[self.path], "Actions": {"#ComputerSystem.Reset": {"target": self.path + "/Reset"}}})
        elif self.path == SYSTEMS:
            self.reply({"Members": [{"@odata.id": path} for path in power]})
        else:
            self.reply({"Systems": {"@odata.id": SYSTEMS}})

    def do_POST(self):
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        power[self.path.removesuffix("/Reset")] = "Off" if request["ResetType"] == "ForceOff" else "On"
        self.reply({})

    def reply(self, value):
        body = json.dumps(value).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass

server = http.server.HTTPServer(("127.0.0.1", 0), Bmc)
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain("cert.pem", "key.pem")
server.socket = tls.wrap_socket(server.socket, server_side=True)
threading.Thread(target=server.serve_forever, daemon=True).start()

parameters = f"ip=127.0.0.1\nipport={server.server_port}\nusername=admin\npassword=example\nssl_insecure=1\naction=off\n"
agent = subprocess.run([sys.executable, "root/usr/sbin/fence_redfish"], input=parameters, text=True, capture_output=True, timeout=60)
print(f"exit status {agent.returncode}, {(agent.stdout + agent.stderr).strip()}; systems:", *power.values())
PYTHON
) || exit 2

echo "fence-agents $VERSION: $seen"
[[ $seen == "exit status 0, Success: Powered OFF; systems: On On Off" ]] || { echo "This has changed." >&2; exit 1; }
