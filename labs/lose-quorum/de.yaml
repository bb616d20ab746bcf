title: Quorum verlieren und zurückgewinnen
intro: Ein Cluster braucht drei Stimmen, um den Verlust einer zu verkraften, doch dieser hat nur zwei. Sie schalten einen Node aus und prüfen, was der andere noch kann. Auf PMX1 liegt VM 100, eine gestoppte Test-VM ohne Disk.
afterFirstHour: In „Cluster aufbauen“ haben Sie das Quorum schon verloren und zurückgewonnen. Neu ist hier der Noteingriff, mit dem der verbliebene Node allein eine VM starten kann.
onHardware: "Sehen Sie nach, ob der andere Node wirklich aus ist: an der Fernwartung (IPMI, iDRAC, iLO), am Netzteil, im Rack. Ein Ping beweist es nicht."
steps:
  lose:
    title: Einen Node ausschalten
    task: Schalten Sie PMX2 aus. Prüfen Sie dann, ob PMX1 noch Quorum hat, und versuchen Sie, dort VM 100 zu starten. Im Terminal verwenden Sie `pvecm status` und `qm start 100`.
    predict:
      question: Was wird passieren, wenn PMX2 aus ist und Sie VM 100 auf PMX1 starten?
      options:
        starts: Die VM startet, denn sie braucht PMX2 nicht.
        refuses: PMX1 läuft weiter, lehnt den Start aber ab.
        reboots: PMX1 startet neu, bevor Sie es versuchen können.
      why: PMX1 hat nur eine von zwei Stimmen und startet deshalb keinen Gast. Einen Reset löst er nicht aus, weil HA für keinen Gast eingeschaltet ist.
    warnings:
      unforced: Sie haben das Quorum schon mit `pvecm expected` erzwungen. Machen Sie das rückgängig und beantworten Sie zuerst die Frage.
      disconnected: PMX2 ist vom Netz getrennt, läuft aber noch. Schalten Sie ihn aus, bevor Sie fortfahren.
    buttons:
      power-off PMX2: PMX2 ausschalten
    hints:
      - Lesen Sie die Zeile `quorum` unter Rechenzentrum → HA oder `Quorate` in `pvecm status`.
      - "Auf PMX2: `poweroff`. Dann auf PMX1: `qm start 100`"
    questions:
      starts:
        question: Welcher Fehler erscheint, wenn Sie VM 100 auf PMX1 starten?
        why: Die Meldung ist der Status des fehlgeschlagenen Tasks. Im Terminal steht sie direkt unter dem Befehl.
        options:
          started: "`VM 100 already running`"
          not-ready:
            text: "`cluster not ready - no quorum?`"
            why: Proxmox VE startet einen Gast nur auf einem Node, der Quorum hat.
          locked: "`VM is locked`"
    done: Eine von zwei Stimmen ist keine Mehrheit. `/etc/pve` ist nur noch lesbar, und kein Gast startet. Bereits gestartete Gäste laufen weiter.
  expected:
    title: Das Quorum erzwingen
    task: PMX1 erwartet weiterhin zwei Stimmen und braucht mehr als die Hälfte davon. Da PMX2 nachweislich aus ist, senken Sie auf PMX1 mit `pvecm expected` die erwarteten Stimmen auf 1.
    warnings:
      off: PMX2 ist wieder eingeschaltet. Das Quorum dürfen Sie nur erzwingen, solange er aus ist. Setzen Sie den Schritt zurück.
    hints:
      - "`pvecm expected ANZAHL`"
    done: Sie haben den Quorum-Schutz außer Kraft gesetzt. Das ist nur sicher, weil PMX2 wirklich aus ist.
  start:
    title: Die VM starten
    task: Starten Sie VM 100 auf PMX1.
    hints:
      - "`qm start VMID`"
    done: Mit Quorum gelingt der Start, der eben noch abgelehnt wurde.
  return:
    title: PMX2 wieder einschalten
    task: Schalten Sie PMX2 ein. Prüfen Sie auf PMX1 mit `pvecm status` die Stimmen, sobald er wieder im Cluster ist.
    predict:
      question: Was wird aus Ihrem Eingriff, wenn PMX2 zurückkehrt?
      options:
        stays: Er gilt, bis Sie ihn zurücknehmen.
        ends: Er endet automatisch.
      why: Corosync erhöht die erwarteten Stimmen wieder, sobald mehr Nodes da sind. `pvecm expected` ändert die gespeicherte Konfiguration nicht.
    hints:
      - Wählen Sie „PMX2 einschalten“. Lesen Sie danach in `pvecm status` die Zeile „Quorum“.
    questions:
      quorum:
        question: Wie viele Stimmen sind jetzt für das Quorum nötig?
        why: Die Zahl steht in der Zeile „Quorum“.
    done: Ihr Eingriff galt nur, solange PMX2 fehlte.
mistake:
  title: Quorum bei Netzausfall erzwingen
  task: PMX2 scheint aus zu sein, aber nur das Netz ist ausgefallen. Jemand erzwingt auf beiden Seiten das Quorum.
  done: VM 100 läuft zweimal. Das ist der Split-Brain, vor dem das Quorum schützen soll. Auf einer gemeinsamen Disk würden beide einander die Daten zerstören.
wayBack:
  title: Erst eine Kopie stoppen, dann das Netz reparieren
  task: Beenden Sie die VM auf einer Seite, bevor die Nodes wieder verbunden sind.
  done: Die Daten der beiden Kopien müssen Sie von Hand abgleichen.
