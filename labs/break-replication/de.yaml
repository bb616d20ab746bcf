title: Replikation einrichten und kaputtmachen
intro: Ein Replikat ist nur so aktuell wie der letzte erfolgreiche Lauf. Sie replizieren den Shop (VM 100, hier W2016-BCST genannt) nach PMX2, lassen den Job an einem vollen Pool fehlschlagen und reparieren ihn.
afterFirstHour: "In „Cluster aufbauen“ haben Sie denselben Replikationsjob schon angelegt und nach einem SSH-Ausfall repariert. Neu ist hier eine andere Störung: ein voller Ziel-Pool."
onHardware: "Die Befehle sind dieselben. Für die Replikation lohnt sich ein eigenes Netz: Die Migrationseinstellungen unter Rechenzentrum → Optionen gelten auch für sie."
steps:
  job:
    title: Replikationsjob anlegen
    task: Legen Sie einen Job an, der VM 100 alle fünf Minuten von PMX1 nach PMX2 repliziert. Die Replikation heißt in der Weboberfläche „Replizierung“. Warten Sie den ersten Lauf ab. Im Terminal verwenden Sie `pvesr` und die Job-ID 100-0.
    warnings:
      other-interval: Der Job läuft nicht alle fünf Minuten. Bearbeiten Sie ihn und tragen Sie den Zeitplan `*/5` ein, oder führen Sie `pvesr update 100-0 --schedule '*/5'` aus.
      other-guest: Ihr Job repliziert Container 101. Legen Sie einen für VM 100 an. Die ID eines Jobs beginnt mit der seines Gasts und lautet dann 100-0.
      disabled: Der Job ist deaktiviert und läuft deshalb nie. Bearbeiten Sie ihn und setzen Sie den Haken bei „Aktiviert“, oder setzen Sie den Schritt zurück.
    hints:
      - Der Zeitplan `*/5` bedeutet „alle fünf Minuten“. Jobs starten immer zur vollen Minute.
      - "`pvesr create-local-job JOB ZIEL --schedule '*/5'`"
    done: Der erste Lauf überträgt die ganze Disk, jeder weitere nur die Änderungen. Der Status des Jobs ist OK.
  break:
    title: Den Ziel-Pool füllen
    task: Simulieren Sie einen vollen Pool mit einer Quota, also einer Obergrenze für den Platz. Setzen Sie im Terminal von PMX2 mit `zfs set` die `quota` von tank auf den belegten Platz. Lesen Sie nach dem nächsten Lauf auf PMX1 `pvesr status`.
    predict:
      question: Was wird mit VM 100 passieren, wenn der Pool auf PMX2 voll ist?
      options:
        pauses: Sie pausiert, bis wieder Platz ist.
        continues: Sie läuft weiter, und ihr Replikat veraltet.
        frees: Sie läuft weiter, und der Job schafft auf PMX2 Platz.
      why: Die Replikation ist asynchron, die VM wartet also nie auf PMX2. Der Job schlägt fehl, und das Replikat wird mit jeder Minute älter.
    goals:
      failed: Job 100-0 ist bei vollem Pool gelaufen
    warnings:
      source: Sie haben den Pool auf PMX1 begrenzt, wo die VM läuft. Führen Sie dort `zfs set quota=none tank` aus und setzen Sie die Quota auf PMX2.
      target-off: PMX2 läuft nicht; das ist ein anderer Fehler als ein voller Pool. Setzen Sie den Schritt zurück.
    hints:
      - "`zfs get -Hpo value used tank` zeigt den belegten Platz in Byte. Eine kleinere Quota lehnt ZFS ab."
      - "Auf PMX2: `zfs set quota=$(zfs get -Hpo value used tank) tank`. Auf PMX1 zieht `pvesr schedule-now 100-0` den nächsten Lauf vor."
    questions:
      failures:
        question: Welchen FailCount hat Job 100-0 jetzt?
        why: FailCount zählt die Fehlschläge seit dem letzten erfolgreichen Lauf.
    done: Der Job wird nach 5, 10 und 15 Minuten wiederholt, danach alle 30 Minuten. Ein fehlschlagender Job hält die VM nicht an.
  mend:
    title: Die Replikation reparieren
    task: Entfernen Sie die Quota auf PMX2. Stoßen Sie dann auf PMX1 den Job an, statt auf die Wiederholung zu warten.
    hints:
      - Der Wert `none` entfernt eine Quota.
      - "Auf PMX2: `zfs set quota=none POOL`. Auf PMX1: `pvesr schedule-now JOB`"
    done: Der Status des Jobs ist wieder OK. Solange beide Nodes einen gemeinsamen Snapshot haben, setzt ein Job dort an und überträgt nur die Änderungen.
mistake:
  title: Replikation ohne Überwachung
  task: Der Pool auf PMX2 ist voll, und eine gute halbe Stunde lang fällt es niemandem auf.
  done: Fiele PMX1 jetzt aus, fehlten die Daten von mehr als einer halben Stunde statt von fünf Minuten.
wayBack:
  title: Reparieren und benachrichtigen lassen
  task: Schaffen Sie Platz, stoßen Sie den Job an und richten Sie Benachrichtigungen ein.
  done: Proxmox VE meldet fehlgeschlagene Läufe per E-Mail. Sorgen Sie dafür, dass diese Meldungen jemanden erreichen.
