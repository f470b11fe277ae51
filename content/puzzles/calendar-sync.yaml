title: Syncing a calendar
level: easy
kind: check-then-act
story: An app syncs its users' calendars with another company's. Each sync trades in a refresh token, and using one twice signs the user out.
problem: |
  data links (user)
  operation sync (user): "Starts a sync."
  call refresh (user, gen): "Trades in token number gen.", to provider
  when nothing fails "No token is traded in twice."
    for each refresh: not exists (other refresh with the same user and gen)
  when nothing fails "Every sync trades in a token."
    for each sync, in the end: (select count(*) from refresh with the same user) >= (select count(*) from sync with the same user)
  scenario "A and B start a sync for the same user."
    A sends sync while B sends sync
design: |
  table links in postgres, key (user),
    starts with (:user, gen = 1)
  on sync:
    select gen from links where user = :user
    call refresh
    update links set gen = :gen + 1 where user = :user
fixes:
  - label: Update only if the token is still the same
    design: |
      table links in postgres, key (user),
        starts with (:user, gen = 1)
      on sync:
        select gen from links where user = :user
        call refresh
        update links set gen = :gen + 1
          where user = :user and gen = :gen
  - label: Hold a lease on the user
    design: |
      table links in postgres, key (user),
        starts with (:user, gen = 1)
      on sync, with lease on :user:
        select gen from links where user = :user
        call refresh
        update links set gen = :gen + 1 where user = :user
  - label: Save the next token's number before the call
    design: |
      table links in postgres, key (user),
        starts with (:user, gen = 1)
      on sync:
        select gen from links where user = :user
        update links set gen = :gen + 1 where user = :user
        call refresh
  - label: Read the token for update
    design: |
      table links in postgres, key (user),
        starts with (:user, gen = 1)
      on sync:
        select gen from links where user = :user for update
        call refresh
        update links set gen = :gen + 1 where user = :user
takeaway: A conditional write finds the conflict only after the outside call has been made, and nothing rolls that call back. I'd take a lease before reading the token, and accept that a crash or a lost lease can still sign a user out.
answer: { requirement: 0, par: 2, fix: 1 }
