- id: M11-Q1
  type: single
  lesson: L11.1
  slide: 15
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#zahlen-die-man-behalten-sollte'
    en: '#figures-worth-keeping'
  question:
    de: Welche Zahl bestimmt bei einem Dual Node am ehesten die Jahresverfügbarkeit?
    en: Which number most likely dominates a dual node’s yearly availability?
  options:
    - right: true
      de: gemeinsame Ursachen und Bedienfehler
      en: common causes and operator errors
      why:
        de: Der reine Failover kostet rund 1 min pro Jahr.
        en: Failover itself costs about 1 min a year.
    - de: die Failoverzeit
      en: failover time
      why:
        de: 1,06 min/a bei einem Ausfall je 3 Jahre.
        en: 1.06 min/a at one failure per 3 years.
    - de: der Doppelausfall
      en: double failure
      why:
        de: 2,9 s/a im Modell.
        en: 2.9 s/a in the model.
    - de: die Live-Migration
      en: live migration
      why:
        de: Sie hält einen Gast unter einer Sekunde an, und nur geplant.
        en: It stops a guest for less than a second, and only when planned.

- id: M11-Q2
  type: match
  lesson: L11.1
  slide: 15
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#fünf-risiken-fünf-schutzmaßnahmen'
    en: '#five-risks-five-safeguards'
  question:
    de: Werkzeug und Zweck
    en: Tool and purpose
  pairs:
    - left:
        de: Quorum
        en: Quorum
      right:
        de: verhindert Split-Brain
        en: prevents split-brain
      why:
        de: Nur eine Seite kann die Mehrheit haben, also arbeitet nur eine weiter.
        en: Only one side can have the majority, so only one keeps working.
    - left:
        de: Fencing
        en: Fencing
      right:
        de: beweist, dass die alte Kopie tot ist
        en: proves the old copy is dead
      why:
        de: 'Ein Watchdog, der ablief, ist der Beweis: Dort läuft nichts mehr.'
        en: 'A watchdog that has run out is the proof: nothing runs there any more.'
    - left:
        de: Replikation
        en: Replication
      right:
        de: begrenzt Datenverlust
        en: bounds data loss
      why:
        de: Je kürzer der Abstand der Läufe, desto weniger fehlt nach einem Ausfall.
        en: The shorter the interval, the less is missing after a failure.
    - left:
        de: Prüfsumme
        en: Checksum
      right:
        de: erkennt stille Fehler
        en: detects silent faults
      why:
        de: Sie merkt, dass ein Block falsch ist, auch wenn die Platte Erfolg meldet.
        en: It notices that a block is wrong even when the disk reports success.
    - left:
        de: Backup
        en: Backup
      right:
        de: hilft gegen Löschen
        en: helps against deletion
      why:
        de: Gelöschtes verschwindet auf jeder Replik zugleich; nur eine ältere, getrennte Kopie hilft.
        en: What is deleted vanishes from every replica at once; only an older, separate copy helps.
  why:
    de: Fünf verschiedene Risiken, fünf Werkzeuge.
    en: Five risks, five tools.

- id: M11-Q3
  type: order
  lesson: L11.1
  slide: 15
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#zurück-nach-dem-failover'
    en: '#back-after-the-failover'
  question:
    de: Sicheres Vorgehen, wenn PMX1 nach einem Failover mit unreplizierten Daten zurückkommt.
    en: Safe procedure when PMX1 returns with unreplicated data after a failover.
  items:
    - de: Job deaktivieren (`pvesr disable 100-0`)
      en: disable job (`pvesr disable 100-0`)
      why:
        de: Solange der Job läuft, kann der nächste Lauf die Blöcke verwerfen, die Sie retten wollen.
        en: As long as the job runs, its next run may discard the blocks you want to rescue.
    - de: '`--failback 0` setzen'
      en: set `--failback 0`
      why:
        de: Sonst wandert der Gast von selbst zurück, sobald PMX1 wieder da ist.
        en: Otherwise the guest moves back by itself as soon as PMX1 is there again.
    - de: PMX1 starten
      en: boot PMX1
      why:
        de: Erst jetzt darf der alte Node zurückkommen.
        en: Only now may the old node come back.
    - de: '`zfs snapshot` der alten Disk'
      en: '`zfs snapshot` of the old disk'
      why:
        de: Der Snapshot hält den Stand vom Augenblick des Ausfalls fest.
        en: The snapshot pins the state of the moment of failure.
    - de: '`zfs send` in ein Rettungs-Dataset'
      en: '`zfs send` to a rescue dataset'
      why:
        de: Die Rettungskopie liegt in einem eigenen Dataset, das kein Replikationslauf anfasst.
        en: The rescue copy lies in a dataset of its own that no replication run touches.
    - de: Job wieder aktivieren
      en: enable job again
      why:
        de: Jetzt darf `recv -F` den alten Stand überschreiben.
        en: Now `recv -F` may overwrite the old state.
    - de: kontrolliert zurückmigrieren
      en: migrate back under control
      why:
        de: Zum Schluss, wenn beide Seiten wieder gleich sind.
        en: Last of all, when both sides are equal again.
  why:
    de: Sonst verwirft `recv -F` die neueren Blöcke.
    en: Otherwise `recv -F` discards the newer blocks.

- id: M11-Q4
  type: numeric
  lesson: L2.2
  slide: 15
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#wie-lang-ist-ein-jahr'
    en: '#how-long-is-a-year'
  question:
    de: In der Leiter der Folie fehlt 99,95 %. Wie viele Stunden Ausfall im Jahr sind das?
    en: The slide’s ladder lacks 99.95 %. How many hours of downtime a year is that?
  answer: { value: 4.38, unit: h, tolerance: 0.02 }
  why:
    de: 0,0005 · 8.760 h = 4,38 h.
    en: 0.0005 · 8,760 h = 4.38 h.
  errors:
    - value: 43.8
      why:
        de: Das sind 99,5 %.
        en: That is 99.5 %.
    - value: 0.438
      why:
        de: Das sind 99,995 %.
        en: That is 99.995 %.

- id: M11-Q5
  type: multiple
  lesson: L11.1
  slide: 15
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#was-an-den-folien-heute-anders-ist'
    en: '#what-is-different-about-the-slides-today'
  question:
    de: Welche Aussagen der Folien kann man 2026 so nicht stehen lassen?
    en: Which statements on the slides cannot be left as they stand in 2026?
  options:
    - right: true
      de: „Erweiterung nur in vdevs“
      en: “growth only by vdevs”
      why:
        de: RAID-Z-Expansion gibt es seit 2.3.
        en: RAID-Z expansion exists since 2.3.
    - right: true
      de: „Verkleinerung“ unmöglich
      en: “shrinking” impossible
      why:
        de: Mirrors und Einzelplatten sind seit 0.8 entfernbar.
        en: Mirrors and single disks can be removed since 0.8.
    - right: true
      de: 0,53 h bei 99,99 %
      en: 0.53 h at 99.99 %
      why:
        de: Diese Zahl war schon damals falsch. Richtig sind 0,876 h.
        en: This figure was wrong even then. The correct value is 0.876 h.
    - de: „Datendelta durch asynchrone Spiegelung“
      en: “data delta by asynchronous mirroring”
      why:
        de: 'Gilt unverändert: `pvesr` überträgt asynchron.'
        en: 'Still true: `pvesr` transfers asynchronously.'

- id: M11-Q6
  type: single
  lesson: L11.1
  slide: 15
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#durchgerechnet'
    en: '#worked-through'
  question:
    de: Was beweist, dass Ihr HA-Aufbau funktioniert?
    en: What proves that your HA set-up works?
  options:
    - right: true
      de: ein regelmäßig geübter, gemessener Ausfalltest
      en: a regularly practised, measured failure test
      why:
        de: RTO und RPO aus Messung, nicht aus Folien.
        en: RTO and RPO by measurement, not slides.
    - de: ein grüner Haken in der UI
      en: a green check in the UI
      why:
        de: Sagt nur „quorat“.
        en: Only says “quorate”.
    - de: ein teurer Server
      en: an expensive server
      why:
        de: Teure Server fallen seltener aus, beweisen aber nichts über den Umzug.
        en: Expensive servers fail less often but prove nothing about the move.
    - de: 99,999 % im Datenblatt
      en: 99.999 % in a data sheet
      why:
        de: Gilt nicht für Ihren Dienst.
        en: Does not apply to your service.

- id: M11-Q7
  type: single
  lesson: L11.1
  slide: 15
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#durchgerechnet'
    en: '#worked-through'
  question:
    de: Ihr Dienst hat in 5 Jahren keinen Ausfall gehabt. Seriöse Aussage?
    en: Your service had no failure in 5 years. Serious statement?
  options:
    - right: true
      de: Ausfallrate wahrscheinlich unter 0,6 pro Jahr (95 %)
      en: rate probably below 0.6 per year (95 %)
      why:
        de: Dreierregel 3/T.
        en: Rule of three 3/T.
    - de: Verfügbarkeit 100 %
      en: availability 100 %
      why:
        de: Nur beobachtet, nicht bewiesen.
        en: Observed, not proven.
    - de: MTTF = 5 Jahre
      en: MTTF = 5 years
      why:
        de: Ohne Ausfall nicht schätzbar.
        en: Not estimable without failures.
    - de: 99,9999 %
      en: 99.9999 %
      why:
        de: Fünf Jahre ohne Ausfall tragen keine sechs Neunen.
        en: Five years without a failure do not carry six nines.

- id: M11-Q8
  type: single
  lesson: L11.1
  slide: 15
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#fünf-risiken-fünf-schutzmaßnahmen'
    en: '#five-risks-five-safeguards'
  question:
    de: Welcher Satz fasst die Ausbaustufen zusammen?
    en: Which sentence sums up the stages?
  options:
    - right: true
      de: Jede Stufe verringert Ausfallzeit oder Datenverlust, keine ersetzt Backup
      en: each stage reduces downtime or data loss, none replaces backup
      why:
        de: Verfügbarkeit ≠ Dauerhaftigkeit.
        en: Availability ≠ durability.
    - de: Mehr Server bedeuten immer mehr Verfügbarkeit
      en: more servers always mean more availability
      why:
        de: Zwei ohne dritte Stimme beweisen das Gegenteil.
        en: Two without a third vote disprove it.
    - de: Ceph macht Backup überflüssig
      en: Ceph makes backup superfluous
      why:
        de: Repliziert auch das Löschen.
        en: Replicates deletion too.
    - de: ZFS braucht mindestens drei Nodes
      en: ZFS needs three nodes
      why:
        de: ZFS läuft schon auf einem Node; drei braucht Ceph.
        en: ZFS runs on a single node; it is Ceph that needs three.

- id: M11-Q3
  revision: 2
  type: order
  level: apply
  lesson: L11.1
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#ausfallzeit-und-datenverlust-im-failover-test-messen'
    en: '#measure-downtime-and-data-loss-in-a-failover-test'
  question:
    de: Nach einem Failover liegen auf dem ausgeschalteten PMX1 noch nicht replizierte Daten, die Sie brauchen. In welcher Reihenfolge gehen Sie vor?
    en: After a failover, PMX1 is powered off and still holds unreplicated data that you need. In what order do you proceed?
  items:
    - de: Replikationsjob und Failback abschalten
      en: Disable the replication job and failback
      why:
        de: Beide würden die alte Disk überschreiben, sobald PMX1 online ist.
        en: Either one would overwrite the old disk as soon as PMX1 is online.
    - de: PMX1 einschalten
      en: Power on PMX1
      why:
        de: Erst jetzt kann der Node gefahrlos in den Cluster zurückkehren.
        en: Only now can the node safely rejoin the cluster.
    - de: Einen Snapshot der alten Disk anlegen
      en: Take a snapshot of the old disk
      why:
        de: '`zfs send` braucht einen Snapshot, der die letzten Änderungen enthält.'
        en: '`zfs send` needs a snapshot that includes the latest changes.'
    - de: Den Snapshot in ein eigenes Dataset senden
      en: Send the snapshot to a separate dataset
      why:
        de: Auf der alten Disk würde die Replikation auch den Snapshot verwerfen.
        en: On the old disk, replication would discard the snapshot as well.
    - de: Den Job wieder aktivieren und laufen lassen
      en: Enable the job again and let it run
      why:
        de: Die Daten sind gerettet, also darf die alte Disk überschrieben werden.
        en: The data is safe, so the old disk may now be overwritten.
    - de: Die VM zurück auf PMX1 migrieren
      en: Migrate the VM back to PMX1
      why:
        de: Mit einem frischen Replikat muss nur ein kleines Delta umziehen.
        en: With a fresh replica, only a small delta has to move.
  why:
    de: Schützen Sie die alte Disk zuerst, kopieren Sie sie dann, und kehren Sie erst danach zum Normalbetrieb zurück.
    en: Protect the old disk first, then copy it, and only then return to normal operation.

- id: M11-Q6
  revision: 2
  type: single
  level: understand
  lesson: L11.1
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#fünf-risiken-fünf-schutzmaßnahmen'
    en: '#five-risks-five-safeguards'
  question:
    de: Ein Prüfer will einen Nachweis, dass Ihr Cluster RTO und RPO einhält. Was legen Sie ihm vor?
    en: An auditor asks for evidence that your cluster meets its RTO and RPO. What do you show?
  options:
    - de: Das Protokoll eines Ausfalltests mit gemessenen Zeiten
      en: The report of a failure test with measured times
      right: true
      why:
        de: Nur ein echter Ausfall prüft Quorum, Fencing, Replikat und Anwendung zusammen.
        en: Only a real failure tests quorum, fencing, the replica and the application together.
    - de: Das Protokoll einer gelungenen Live-Migration
      en: The log of a successful live migration
      why:
        de: Dabei läuft der Quell-Node weiter. Sie prüft weder Fencing noch Datenverlust.
        en: It runs with a working source and tests neither fencing nor data loss.
    - de: Einen Screenshot mit grünem Cluster-Status
      en: A screenshot of the green cluster status
      why:
        de: Er belegt nur das Quorum in diesem einen Moment.
        en: It proves only that there was quorum at that moment.
    - de: Die Statistik eines Jahres ohne Ausfall
      en: A year’s statistics with no outage
      why:
        de: Ohne Ausfall wurde der Failover nie auf die Probe gestellt.
        en: Without an outage, failover has never been put to the test.

- id: M11-Q7
  revision: 2
  type: single
  level: analyse
  lesson: L11.1
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#fünf-risiken-fünf-schutzmaßnahmen'
    en: '#five-risks-five-safeguards'
  question:
    de: Ihr Dienst läuft seit sechs Jahren ohne Ausfall. Welche Aussage können Sie gegenüber einem Kunden statistisch vertreten?
    en: Your service has run for six years without a failure. Which statement can you defend to a customer on statistical grounds?
  options:
    - de: Er fällt wohl seltener als alle zwei Jahre aus.
      en: It probably fails less than once in two years.
      right: true
      why:
        de: Nach der Dreierregel liegt die Rate mit 95 % Konfidenz unter 3 / 6 = 0,5 Ausfällen im Jahr.
        en: By the rule of three, the rate is below 3 / 6 = 0.5 failures a year with 95 % confidence.
    - de: Er fällt im Mittel genau alle sechs Jahre aus.
      en: It fails exactly once in six years on average.
      why:
        de: Ohne einen einzigen Ausfall lässt sich kein Mittelwert schätzen.
        en: You cannot estimate a mean without a single failure.
    - de: Er wird auch künftig 100 % verfügbar sein.
      en: It will continue to be 100 % available.
      why:
        de: Sechs gute Jahre sind auch bei einer Rate über null gut möglich.
        en: Six good years are quite possible even if the rate is above zero.
    - de: Er wird bald ausfallen, denn ein Ausfall ist überfällig.
      en: It will fail soon, because a failure is now overdue.
      why:
        de: Zufällige Ausfälle werden durch eine lange Pause nicht wahrscheinlicher.
        en: Random failures do not become more likely after a long gap.

- id: M11-Q9
  type: numeric
  level: apply
  template: rule-of-three
  lesson: L11.1
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#fünf-risiken-fünf-schutzmaßnahmen'
    en: '#five-risks-five-safeguards'
  question:
    de: Ihre {servers} gleichen Server laufen seit {years} Jahren ohne einen Ausfall. Unter welcher Zahl von Ausfällen je Server und Jahr liegt die Rate nach der Dreierregel?
    en: Your {servers} identical servers have run for {years} years without a single failure. By the rule of three, what is the upper limit on the failures per server per year?
  answer: { value: '{answer}', tolerance: 0.006 }
  why:
    de: Beobachtet sind {observed} Serverjahre, die Rate liegt also mit 95 % Konfidenz unter 3 / {observed}.
    en: You have observed {observed} server-years, so the rate is below 3 / {observed} with 95 % confidence.
  errors:
    - value: '{slip}'
      why:
        de: Das gilt für einen einzigen Server. Zählen Sie die Jahre aller Server zusammen.
        en: That applies to a single server. Add up the years of all servers.

- id: M11-Q10
  type: match
  level: apply
  lesson: L11.1
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#fünf-risiken-fünf-schutzmaßnahmen'
    en: '#five-risks-five-safeguards'
  question:
    de: Sie übernehmen einen fremden Cluster. Mit welchem Befehl beantworten Sie welche Frage?
    en: You are taking over someone else’s cluster. Which command answers each question?
  pairs:
    - left:
        de: Stimmt das QDevice mit ab?
        en: Is the QDevice voting?
      right:
        de: '`pvecm status`'
        en: '`pvecm status`'
      why:
        de: Er zeigt die vorhandenen Stimmen und den Zustand des QDevice.
        en: It shows the votes present and the state of the QDevice.
    - left:
        de: Wie alt sind die Replikate?
        en: How old are the replicas?
      right:
        de: '`pvesr status`'
        en: '`pvesr status`'
      why:
        de: '`LastSync` nennt für jeden Job den letzten erfolgreichen Lauf.'
        en: '`LastSync` shows the last successful run of each job.'
    - left:
        de: Welche Gäste starten nach einem Ausfall neu?
        en: Which guests restart after a failure?
      right:
        de: '`ha-manager status`'
        en: '`ha-manager status`'
      why:
        de: Nur die dort aufgeführten Ressourcen werden von HA verwaltet.
        en: Only the resources listed there are managed by HA.
    - left:
        de: Hat eine Disk falsche Daten geliefert?
        en: Has a disk returned wrong data?
      right:
        de: '`zpool status`'
        en: '`zpool status`'
      why:
        de: Die Spalte `CKSUM` zählt solche Fehler je Disk.
        en: The `CKSUM` column counts these errors for each disk.
    - left:
        de: Sind beide Corosync-Links verbunden?
        en: Are both Corosync links connected?
      right:
        de: '`corosync-cfgtool -s`'
        en: '`corosync-cfgtool -s`'
      why:
        de: Er zeigt den Zustand jedes Links zu jedem Node.
        en: It shows the state of every link to every node.
  why:
    de: Keine Anzeige deckt alles ab. Prüfen Sie Stimmen, Replikate, HA, Disks und Links einzeln.
    en: No single display covers everything, so check votes, replicas, HA, disks and links separately.

- id: M11-Q3
  revision: 3
  type: order
  level: apply
  lesson: L11.1
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#ausfallzeit-und-datenverlust-im-failover-test-messen'
    en: '#measure-downtime-and-data-loss-in-a-failover-test'
  question:
    de: Nach einem Failover liegen auf dem ausgeschalteten PMX1 noch nicht replizierte Daten, die Sie brauchen. In welcher Reihenfolge gehen Sie vor?
    en: After a failover, PMX1 is powered off and still holds unreplicated data that you need. In what order do you proceed?
  items:
    - de: Replikationsjob und Failback abschalten
      en: Disable the replication job and failback
      why:
        de: Beide würden die alte Disk überschreiben, sobald PMX1 online ist.
        en: Either one would overwrite the old disk as soon as PMX1 is online.
    - de: PMX1 einschalten
      en: Power on PMX1
      why:
        de: Erst jetzt kann der Node gefahrlos in den Cluster zurückkehren.
        en: Only now can the node safely rejoin the cluster.
    - de: Die alte Disk kopieren
      en: Copy the old disk
      why:
        de: Nur auf ihr liegen noch die nicht replizierten Daten.
        en: It is the only place that still has the unreplicated data.
    - de: Den Job wieder aktivieren und laufen lassen
      en: Enable the job again and let it run
      why:
        de: Die Daten sind gerettet, also darf die alte Disk überschrieben werden.
        en: The data is safe, so the old disk may now be overwritten.
    - de: Die VM zurück auf PMX1 migrieren
      en: Migrate the VM back to PMX1
      why:
        de: Mit einem frischen Replikat müssen nur die letzten Änderungen umziehen.
        en: With a fresh replica, only the latest changes have to move.
  why:
    de: Schützen Sie die alte Disk zuerst, kopieren Sie sie dann, und kehren Sie erst danach zum Normalbetrieb zurück.
    en: Protect the old disk first, then copy it, and only then return to normal operation.
