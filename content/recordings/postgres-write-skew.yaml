variants:
  - name: read-committed
    title: Two doctors go off call at read committed
    check: { model: rw-register, isolation: serializable, initial: "on" }
    simulation: { scenario: isolation, preset: write-skew, settings: { level: read-committed } }
  - name: repeatable-read
    title: Two doctors go off call at repeatable read
    check: { model: rw-register, isolation: serializable, initial: "on" }
    simulation: { scenario: isolation, preset: write-skew, settings: { level: repeatable-read } }
  - name: serializable
    title: Two doctors go off call at serializable
    check: { model: rw-register, isolation: serializable, initial: "on" }
    simulation: { scenario: isolation, preset: write-skew, settings: { level: serializable } }
