title: Gäste ohne Quorum starten
intro: Nach einem Stromausfall ist nur PMX2 wieder gestartet. Der Cluster hat kein QDevice, und VM 100 wird sofort gebraucht.
steps:
  check:
    title: Die fehlende Stimme finden
    task: Prüfen Sie auf PMX2 die Stimmen mit `pvecm status` und pingen Sie PMX1 unter 192.0.2.11 an.
    hints:
      - "Auf PMX2: `pvecm status` und `ping -c 2 192.0.2.11`"
    questions:
      proof:
        question: Was beweist, dass auf PMX1 keine Gäste laufen?
        options:
          ping: Der Node antwortet nicht auf den Ping.
          status: Der Node fehlt in `pvecm status`.
          power: Sie haben gesehen, dass er ausgeschaltet ist.
        why: Von PMX2 aus sieht ein gestörtes Netzwerk genauso aus wie ein ausgefallener Node. Sehen Sie vor Ort oder über die Fernwartung nach.
  start:
    title: Die erwarteten Stimmen senken
    task: PMX1 ist sicher ausgeschaltet. Führen Sie auf PMX2 `pvecm expected 1` aus und starten Sie VM 100.
    warnings:
      off: In dieser Übung lässt sich PMX1 noch nicht reparieren. Setzen Sie den Schritt zurück und lassen Sie den Node ausgeschaltet.
    hints:
      - "Auf PMX2: `pvecm expected 1` und `qm start 100`"
    done: Sie haben den Schutz durch das Quorum aufgehoben. PMX1 darf jetzt nicht ohne Verbindung zu PMX2 laufen.
  return:
    title: Den Node zurückholen
    task: PMX1 ist repariert und verkabelt. Schalten Sie den Node ein und prüfen Sie die erwarteten Stimmen.
    hints:
      - "Schalten Sie PMX1 ein. Auf PMX2: `pvecm status`"
    done: Die erwarteten Stimmen sind von selbst gestiegen, als PMX1 hinzukam.
names:
  node:
    label: Laufender Node
    hint: Auf ihm geben Sie die Befehle ein
  count:
    label: Zahl der laufenden Nodes
    hint: Die Zeile „Nodes“ von pvecm status
  address:
    label: IP-Adresse des fehlenden Nodes
    hint: Die Adresse seiner Weboberfläche
  guest:
    label: Zu startender Gast
    hint: Seine ID aus der Liste oben
variants:
  stays-off: { label: 'Node, der aus bleibt' }
  stays-off-with-qdevice: { label: 'Node und QDevice, die aus bleiben' }
  qdevice-came-back: { label: 'QDevice, das inzwischen zurück ist' }
  node-came-back: { label: 'Node, der inzwischen zurück ist' }
  qdevice-returns: { label: 'QDevice, das sich wieder einschalten lässt' }
  four-nodes:
    label: Ausfall von zwei der vier Nodes
  service-stopped:
    label: Gestoppter QDevice-Dienst
  guest-on-failed-node:
    label: HA-Gast auf dem ausgefallenen Node
  has-quorum:
    label: Cluster, der noch Quorum hat
  broken-links:
    label: Laufender Node mit gestörten Corosync-Links
  out-of-reach:
    label: Node, der nicht nachweislich aus ist
  two-of-three-lost:
    label: Endgültiger Verlust von zwei der drei Nodes
  node-and-qdevice-lost:
    label: Endgültiger Verlust von Node und QDevice
  no-corosync:
    label: Gestopptes Corosync
