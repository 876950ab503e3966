# /etc/keeper/keeper.yaml of n1. The first four options differ between the hosts.
name: n1
listenClient: 10.0.0.1:7400
listenPeer: 10.0.0.1:7401
listenHttp: 10.0.0.1:7480

initialCluster: n1=10.0.0.1:7401,n2=10.0.0.2:7401,n3=10.0.0.3:7401
dataDir: /var/lib/keeper/data
closed: true
secretKeyFile: /etc/keeper/secret.key

certFile: /etc/keeper/clients.pem
keyFile: /etc/keeper/clients.key
trustedCaFile: /etc/keeper/clients-ca.pem
clientCertAuth: true

peerCertFile: /etc/keeper/peers.pem
peerKeyFile: /etc/keeper/peers.key
peerTrustedCaFile: /etc/keeper/peers-ca.pem
