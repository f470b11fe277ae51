terms:
  - term: Round-trip time
    synonyms: [RTT]
    definition: >-
      The round-trip time is how long a packet takes to reach the other side and be answered. Distance sets its
      minimum, at about 10 ms per 1,000 km of fiber.
  - term: Bandwidth
    ambiguous: true
    definition: >-
      Bandwidth is how much data a link can carry per second. It limits large transfers, while round trips
      dominate small ones.
  - term: Bandwidth-delay product
    synonyms: [BDP]
    definition: >-
      The bandwidth-delay product is a link's bandwidth multiplied by its round-trip time. A sender must keep
      that much data in flight to fill the link.
  - term: TCP
    synonyms: [Transmission Control Protocol]
    definition: >-
      TCP provides a reliable, ordered stream of bytes over a connection. It retransmits lost data, and later
      data waits until the gap is filled.
  - term: UDP
    synonyms: [User Datagram Protocol]
    definition: >-
      UDP sends individual datagrams without a connection or any guarantee of delivery or order. It suits
      traffic such as voice, where late data is useless.
  - term: Three-way handshake
    synonyms: [TCP handshake]
    definition: >-
      The three-way handshake opens a TCP connection with SYN, SYN-ACK and ACK messages. It costs one round trip
      before the client can send data.
  - term: Congestion control
    definition: >-
      Congestion control adjusts a sender's rate to what the network can carry. The sender speeds up while data
      gets through and slows down on signs such as packet loss.
  - term: Slow start
    synonyms: [TCP slow start]
    ambiguous: true
    definition: >-
      Slow start is how a new TCP connection finds the available bandwidth. It begins with a small window and
      roughly doubles it with each round trip.
  - term: HTTP/2
    synonyms: [HTTP2]
    definition: >-
      HTTP/2 carries many concurrent requests on one TCP connection. A lost packet delays all of them, because
      TCP delivers bytes in order.
  - term: HTTP/3
    synonyms: [HTTP3]
    definition: >-
      HTTP/3 is HTTP over QUIC. It connects in fewer round trips than HTTP/2, and a lost packet blocks only the
      streams that it carried.
  - term: QUIC
    definition: >-
      QUIC is an encrypted transport protocol that provides reliable streams on top of UDP. It combines the
      transport and TLS handshakes and orders each stream separately.
  - term: Port exhaustion
    synonyms: [ephemeral port exhaustion]
    definition: >-
      Port exhaustion happens when a client or NAT device has no source port left for a new connection to a
      destination. Reusing connections is the usual fix.
  - term: Virtual private cloud
    synonyms: [VPC]
    definition: >-
      A virtual private cloud is your own isolated network within a cloud provider. You choose its address
      range, subnets, routes and firewall rules.
  - term: CIDR
    synonyms: [CIDR notation, CIDR block]
    definition: >-
      CIDR notation describes a range of IP addresses by the number of leading bits that are fixed. In IPv4, a
      /24 has 256 addresses and a /16 has 65,536.
  - term: Subnet
    definition: >-
      A subnet is a part of a network's address range with its own routing. A public subnet has a route to an
      internet gateway, and a private one doesn't.
  - term: Network address translation
    synonyms: [NAT]
    definition: >-
      Network address translation replaces private source addresses with a shared public one. It lets servers
      call the internet without accepting connections from it.
  - term: Security group
    definition: >-
      A security group is a stateful firewall for resources in an AWS VPC. It automatically allows the replies
      to any connection that it allowed.
  - term: Symmetric encryption
    definition: >-
      Symmetric encryption uses the same secret key to encrypt and decrypt. It is fast enough for bulk data, but
      both sides need the key.
  - term: Public-key cryptography
    synonyms: [asymmetric encryption, asymmetric cryptography, public-key encryption]
    definition: >-
      Public-key cryptography uses a private key and a matching public key that anyone may know. It is used
      mainly for signatures and for establishing symmetric keys.
  - term: HMAC
    definition: >-
      An HMAC is a hash of a message that is computed with a secret key. It shows that someone who holds the key
      produced the message and that it hasn't changed.
  - term: Digital signature
    definition: >-
      A digital signature is made with a private key and checked with the matching public key. Anyone can verify
      it, but only the key's owner can create it.
  - term: TLS
    synonyms: [Transport Layer Security, SSL]
    definition: >-
      TLS encrypts a connection, detects tampering and proves the server's identity with a certificate. HTTPS is
      HTTP over TLS.
  - term: TLS certificate
    synonyms: [SSL certificate]
    definition: >-
      A TLS certificate binds a domain name to a public key. A client accepts it if it matches the name, hasn't
      expired and leads to a trusted certificate authority.
  - term: Certificate authority
    definition: >-
      A certificate authority signs certificates after checking who controls the name. Clients keep a list of
      the authorities that they trust.
  - term: Forward secrecy
    synonyms: [perfect forward secrecy]
    definition: >-
      Forward secrecy means that stealing a server's long-term key doesn't reveal its past traffic. Each
      connection uses temporary keys that are then discarded.
  - term: Encryption in transit
    definition: >-
      Encryption in transit protects data while it crosses a network, usually with TLS. The protection ends
      wherever the connection is terminated.
  - term: Encryption at rest
    definition: >-
      Encryption at rest protects stored data from anyone who obtains the disks or files without the key. It
      doesn't stop a caller for whom the system decrypts the data.
  - term: End-to-end encryption
    synonyms: [E2EE]
    definition: >-
      With end-to-end encryption, only the communicating users' devices have the keys. The servers between them
      store and relay messages that they can't read.
  - term: Key management service
    synonyms: [KMS, AWS KMS]
    definition: >-
      A key management service stores root keys and uses them on behalf of authorized callers. The keys never
      leave it, and each use can be logged.
  - term: Envelope encryption
    definition: >-
      Envelope encryption encrypts data with a data key, and encrypts that key with a root key. The encrypted
      data key is stored with the data, so only small keys go to the key management service.
  - term: Data key
    synonyms: [data encryption key, DEK]
    definition: >-
      A data key is the symmetric key that encrypts the data itself in envelope encryption. It is stored only in
      encrypted form.
  - term: Crypto-shredding
    synonyms: [cryptographic erasure]
    definition: >-
      Crypto-shredding makes data unreadable by destroying the key that encrypts it. It covers backups too, as
      long as no copy of the key survives.
