title: Ein Node ist ausgefallen
intro: PMX1 antwortet seit eben nicht mehr, und VM 100 auch nicht. Ein Kollege am Rack bestätigt, dass der Server aus ist.
steps:
  check:
    title: Die Lage klären
    task: Pingen Sie von PMX2 aus PMX1 unter 192.0.2.11 an. Prüfen Sie dann das Quorum mit `pvecm status` und den Gast mit `ha-manager status`.
    hints:
      - "Auf PMX2: `ping -c 2 192.0.2.11`, `pvecm status` und `ha-manager status`"
    questions:
      next:
        question: Wie bringen Sie VM 100 wieder zum Laufen?
        options:
          votes: Ich senke die erwarteten Stimmen.
          wait: Ich warte auf HA.
          replica: Ich starte sie von Hand aus ihrem Replikat.
        why: PMX2 hat mit der Stimme des QDevice das Quorum, und HA führt die VM. Deshalb startet HA sie in wenigen Minuten.
  recovery:
    title: Den Gast zum Laufen bringen
    task: Lassen Sie PMX1 ausgeschaltet und die Zeit laufen, bis VM 100 auf PMX2 antwortet.
    warnings:
      off: In dieser Übung lässt sich PMX1 noch nicht reparieren. Setzen Sie den Schritt zurück und lassen Sie den Node ausgeschaltet.
    hints:
      - "Lassen Sie die Zeit laufen. Auf PMX2: `ha-manager status`"
    questions:
      return:
        question: PMX1 hat ein neues Netzteil. Was tun Sie zuerst?
        options:
          power: Ich schalte ihn ein.
          protect: Ich deaktiviere den Replikationsjob von VM 100.
          remove: Ich entferne ihn aus dem Cluster.
        why: Was die VM zuletzt geschrieben hat, liegt nur auf PMX1. Die Replikation würde es wenige Minuten nach seiner Rückkehr überschreiben.
names:
  node:
    label: Laufender Node
    hint: Auf ihm geben Sie die Befehle ein
  address:
    label: IP-Adresse des ausgefallenen Nodes
    hint: Die Adresse seiner Weboberfläche
  guest:
    label: ID des Gasts
    hint: Die Zahl vor seinem Namen im Baum
variants:
  stays-off: { label: 'Node, der aus bleibt' }
  starts-again: { label: 'Node, der sich wieder einschalten lässt' }
  qdevice-returns: { label: 'QDevice, das sich wieder einschalten lässt' }
  qdevice-returns-no-ha: { label: 'QDevice, das sich wieder einschalten lässt (ohne HA)' }
  qdevice-stays-down: { label: 'Ausfall von Node und QDevice' }
  held-by-rule: { label: 'HA-Gast, den eine Regel auf dem ausgefallenen Node hält' }
  lost-with-backup: { label: 'Verlorener Node, dessen Gast nur ein Backup hat' }
  out-of-reach: { label: 'Node, der nicht nachweislich aus ist' }
  guests-answer: { label: 'Node, dessen Gäste noch antworten' }
  answers-ping: { label: 'Node, der auf einen Ping antwortet' }
  isolated: { label: Laufender Node ganz ohne Netzwerk }
  isolated-pair: { label: Zwei laufende Nodes ohne Quorum }
  out-of-reach-pair: { label: 'Node, der nicht nachweislich aus ist, ohne Quorum' }
  ha-services-off: { label: Gestoppte HA-Dienste auf dem laufenden Node }
  stopped-guest: { label: 'Gast, den HA gestoppt hat' }
  moved-already: { label: 'Gast, den HA schon verschoben hat' }
  error-already: { label: 'Gast, den HA nicht starten konnte' }
  still-starting: { label: 'Gast, den HA noch zu starten versucht' }
  lan-lost: { label: 'Node, der nur sein LAN verloren hat' }
  lan-stays-down: { label: 'LAN, das sich nicht bald reparieren lässt' }
