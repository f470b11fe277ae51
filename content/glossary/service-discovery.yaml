terms:
  - term: Service discovery
    definition: >-
      Service discovery is how a client finds the current addresses of a service's healthy instances.
      Instances register themselves in DNS or in a registry such as Consul, and they are removed when their
      health checks fail.
  - term: Authentication
    synonyms: [authn]
    definition: >-
      Authentication establishes who is making a request. It relies on a credential, such as a password, a
      token or a certificate.
  - term: Authorization
    ambiguous: true
    synonyms: [authz]
    definition: >-
      Authorization decides whether a caller may perform an action on a resource. It follows authentication
      and must be checked on every request.
  - term: Server-side session
    synonyms: [session cookie]
    definition: >-
      A server-side session keeps a user's login state in a store and gives the client a random ID for it. It
      is easy to revoke, but every request needs a lookup.
  - term: JWT
    synonyms: [JSON Web Token]
    definition: >-
      A JSON Web Token (JWT) is a set of claims, usually signed, that a service can verify without calling the
      issuer. It stays valid until it expires unless verifiers also check for revocation.
  - term: Access token
    definition: >-
      An access token is a credential that a client sends with each API request. It is short-lived to limit
      the damage if it is stolen.
  - term: Refresh token
    definition: >-
      A refresh token is a long-lived credential that a client exchanges for new access tokens. Revoking it
      ends the session once the current access token expires.
  - term: OAuth
    synonyms: [OAuth 2.0, OAuth2]
    definition: >-
      OAuth is a framework for giving an application limited access to an API without sharing the user's
      password. An authorization server issues the application a token for the approved scopes.
  - term: PKCE
    synonyms: [Proof Key for Code Exchange]
    definition: >-
      PKCE binds an OAuth authorization code to a secret that the requesting app generated. Someone who
      intercepts the code can't exchange it for tokens.
  - term: OpenID Connect
    synonyms: [OIDC]
    definition: >-
      OpenID Connect is an authentication layer on top of OAuth. It adds an ID token that tells the
      application who signed in.
  - term: Bearer token
    definition: >-
      A bearer token grants access to whoever presents it, with no further proof of identity. It must be
      protected in transit and kept out of logs.
  - term: Mutual TLS
    synonyms: [mTLS]
    definition: >-
      With mutual TLS, both the client and the server authenticate with certificates. It is commonly used to
      identify services to each other and encrypt their traffic.
  - term: Signature Version 4
    synonyms: [SigV4]
    definition: >-
      Signature Version 4 authenticates an AWS request with an HMAC over its contents and timestamp. The
      secret key is never sent, and changing a signed part invalidates the signature.
  - term: Broken object-level authorization
    synonyms: [BOLA, IDOR]
    definition: >-
      Broken object-level authorization is the failure to check that a caller may access the specific object
      that they name. An attacker exploits it by substituting someone else's ID.
  - term: Role-based access control
    synonyms: [RBAC]
    definition: >-
      Role-based access control grants permissions to roles and assigns roles to users. It is easy to audit
      but awkward for rules about individual resources.
  - term: Attribute-based access control
    synonyms: [ABAC]
    definition: >-
      Attribute-based access control decides by comparing properties of the caller, the resource and the
      request. One rule can cover many cases, such as requiring the same tenant.
  - term: Service registry
    definition: >-
      A service registry stores the addresses and health of each service's instances. Callers cache its
      answers so that they can keep working when it is unavailable.
  - term: Client-side discovery
    definition: >-
      With client-side discovery, a caller gets the list of instances from a registry and chooses one. It
      saves a network hop but needs logic in every client.
  - term: Server-side discovery
    definition: >-
      With server-side discovery, a caller sends requests to a stable address. A load balancer at that address
      tracks the instances and chooses one.
  - term: Service mesh
    definition: >-
      A service mesh is a layer of proxies that handles discovery, encryption, retries and metrics between
      services. A central control plane configures the proxies.
