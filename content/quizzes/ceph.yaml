- id: M10-Q1
  revision: 3
  type: match
  level: remember
  lesson: L10.1
  source:
    title: 'Proxmox VE: Deploy Hyper-Converged Ceph Cluster'
    url: https://pve.proxmox.com/wiki/Deploy_Hyper-Converged_Ceph_Cluster
  read:
    de: '#wie-ein-schreibzugriff-seine-drei-disks-findet'
    en: '#how-a-write-finds-its-three-disks'
  question:
    de: Sie erklären einem Kollegen Ceph. Welcher Bestandteil hat welche Aufgabe?
    en: You are explaining Ceph to a colleague. Which part has which job?
  pairs:
    - left:
        de: Führt Buch, welche Disks arbeiten
        en: Tracks which disks are working
      right:
        de: Monitor (MON)
        en: Monitor (MON)
      why:
        de: Die Monitore führen die Karte aller OSDs und ändern sie nur mit Mehrheit.
        en: The monitors keep the map of all OSDs, and change it only by majority.
    - left:
        de: Liest und beschreibt eine Disk
        en: Reads and writes one disk
      right:
        de: OSD
        en: OSD
      why:
        de: Jede Disk hat ihren eigenen Object Storage Daemon.
        en: Every disk has an object storage daemon of its own.
    - left:
        de: Hält viele Objekte auf denselben drei Disks
        en: Keeps many objects on the same three disks
      right:
        de: PG
        en: PG
      why:
        de: Ceph ordnet den OSDs ganze Placement Groups zu, um nicht jedes Objekt einzeln zu verwalten.
        en: Ceph assigns whole placement groups to OSDs, so that it need not track each object.
    - left:
        de: Berechnet, wohin die Kopien gehören
        en: Calculates where the copies belong
      right:
        de: CRUSH
        en: CRUSH
      why:
        de: Mit diesem Verfahren findet jeder Node die drei OSDs, ohne nachzuschlagen.
        en: With this algorithm, every node finds the three OSDs without consulting a table.
  why:
    de: Zusammen ersetzen diese Teile den Controller und den zentralen Server, die Ceph nicht hat.
    en: Together, these parts replace the controller and the central server that Ceph does not have.

- id: M10-Q2
  revision: 2
  type: single
  level: understand
  lesson: L10.1
  source:
    title: 'Proxmox VE: Deploy Hyper-Converged Ceph Cluster'
    url: https://pve.proxmox.com/wiki/Deploy_Hyper-Converged_Ceph_Cluster
  read:
    de: '#wie-ein-schreibzugriff-seine-drei-disks-findet'
    en: '#how-a-write-finds-its-three-disks'
  question:
    de: Eine Datenbank schreibt auf einen intakten Ceph-Pool mit `size 3` und `min_size 2`. Wann erhält sie die Bestätigung?
    en: A database writes to a healthy Ceph pool with `size 3` and `min_size 2`. When does it get its confirmation?
  options:
    - de: Wenn alle drei OSDs geschrieben haben
      en: When all three OSDs have written
      right: true
      why:
        de: Ceph wartet auf jede aktive Kopie, deshalb bestimmt die langsamste die Latenz.
        en: Ceph waits for every active copy, so the slowest one determines the latency.
    - de: Wenn zwei der drei OSDs geschrieben haben
      en: When two of the three OSDs have written
      why:
        de: '`min_size` legt fest, ab wann I/O stoppt, und nicht, auf wie viele Kopien Ceph wartet.'
        en: '`min_size` defines when I/O stops, not how many copies Ceph waits for.'
    - de: Wenn das primäre OSD geschrieben hat
      en: When the primary OSD has written
      why:
        de: Das wäre asynchron und könnte bestätigte Daten verlieren.
        en: That would be asynchronous and could lose confirmed data.
    - de: Wenn die Monitore zugestimmt haben
      en: When the monitors have agreed
      why:
        de: Die Monitore führen nur die Karte und sehen keine Schreibzugriffe.
        en: The monitors only keep the map and never see any writes.

- id: M10-Q3
  revision: 2
  type: single
  level: understand
  lesson: L10.3
  source:
    title: 'Proxmox VE: Deploy Hyper-Converged Ceph Cluster'
    url: https://pve.proxmox.com/wiki/Deploy_Hyper-Converged_Ceph_Cluster
  read:
    de: '#der-erste-ausfall-eine-kurze-pause'
    en: '#the-first-failure-a-short-pause'
  question:
    de: Einer von drei Ceph-Nodes fällt aus (`size 3`, `min_size 2`). Was geschieht mit dem I/O der VMs auf den beiden anderen?
    en: One of three Ceph nodes fails (`size 3`, `min_size 2`). What happens to the I/O of the VMs on the other two?
  options:
    - de: Es stockt nur kurz.
      en: It stalls only briefly.
      right: true
      why:
        de: Sobald die OSDs als `down` gelten, arbeitet Ceph mit zwei Kopien weiter.
        en: As soon as the OSDs are marked `down`, Ceph carries on with two copies.
    - de: Es steht, bis der Node zurückkehrt.
      en: It stops until the node returns.
      why:
        de: Zwei Kopien erfüllen `min_size 2`, das Schreiben bleibt also erlaubt.
        en: Two copies satisfy `min_size 2`, so writing is still allowed.
    - de: Es steht, bis die dritte Kopie neu erstellt ist.
      en: It stops until the third copy is rebuilt.
      why:
        de: Ceph wartet nicht auf die dritte Kopie und kann sie ohne vierten Node auch nicht anlegen.
        en: Ceph does not wait for the third copy, and without a fourth node it cannot create one.
    - de: Lesen geht weiter, Schreiben nicht mehr.
      en: Reads continue, but writes are refused.
      why:
        de: Ab `min_size` Kopien erlaubt Ceph Lesen und Schreiben gleichermaßen.
        en: With at least `min_size` copies, Ceph allows both reads and writes.

- id: M10-Q4
  revision: 2
  type: single
  level: analyse
  lesson: L10.3
  source:
    title: 'Proxmox VE: Deploy Hyper-Converged Ceph Cluster'
    url: https://pve.proxmox.com/wiki/Deploy_Hyper-Converged_Ceph_Cluster
  read:
    de: '#der-zweite-ausfall-hält-alles-an'
    en: '#the-second-failure-stops-everything'
  question:
    de: Zwei von drei Ceph-Nodes verlieren den Strom (`size 3`, `min_size 2`). Was geschieht mit I/O und Daten?
    en: Two of three Ceph nodes lose power (`size 3`, `min_size 2`). What happens to I/O and to the data?
  options:
    - de: Das I/O stoppt, die Daten bleiben erhalten.
      en: I/O stops, and the data is preserved.
      right: true
      why:
        de: Monitore und Kopien liegen unter ihrer Mindestzahl. Kehrt ein Node zurück, geht es weiter.
        en: Both the monitors and the copies are below their minimum. Work resumes shortly after a node returns.
    - de: Das I/O läuft mit der letzten Kopie weiter.
      en: I/O continues on the last copy.
      why:
        de: Eine Kopie unterschreitet `min_size`, und ein Monitor ist keine Mehrheit.
        en: One copy is below `min_size`, and one monitor is not a majority.
    - de: Das I/O stoppt, zwei Drittel der Daten sind verloren.
      en: I/O stops, and two thirds of the data is lost.
      why:
        de: Jeder der drei Nodes hat eine vollständige Kopie.
        en: Each of the three nodes holds a complete copy.
    - de: Das I/O läuft weiter, aber nur lesend.
      en: I/O continues, but only for reading.
      why:
        de: Unter `min_size` beantwortet eine Placement Group auch keine Lesezugriffe.
        en: Below `min_size`, a placement group does not serve reads either.

- id: M10-Q5
  revision: 2
  type: numeric
  level: apply
  template: ceph-capacity
  lesson: L10.1
  source:
    title: 'Proxmox VE: Deploy Hyper-Converged Ceph Cluster'
    url: https://pve.proxmox.com/wiki/Deploy_Hyper-Converged_Ceph_Cluster
  read:
    de: '#wie-viel-platz-nutzbar-ist'
    en: '#how-much-space-is-usable'
  question:
    de: Ihr Ceph-Cluster hat {nodes} Nodes mit je {disks} SSDs zu {size} TB. Wie viele TB an Daten passen bei `size 3` hinein, ohne Reserve gerechnet?
    en: Your Ceph cluster has {nodes} nodes, each with {disks} SSDs of {size} TB. How many TB of data fit with `size 3`, before any reserve?
  answer: { value: '{usable}', unit: TB, tolerance: 0.5 }
  why:
    de: 'Jedes Objekt liegt dreimal im Cluster: {raw} TB / 3 = {usable} TB.'
    en: 'Every object is stored three times: {raw} TB / 3 = {usable} TB.'
  errors:
    - value: '{raw}'
      why:
        de: Das ist die Rohkapazität, in der die Kopien noch nicht berücksichtigt sind.
        en: That is the raw capacity, which does not account for the copies.
    - value: '{half}'
      why:
        de: Das gälte für zwei Kopien. `size 3` hält aber drei.
        en: That would hold for two copies, but `size 3` keeps three.

- id: M10-Q6
  revision: 2
  type: single
  level: understand
  lesson: L10.2
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#drei-nodes-verkraften-einen-ausfall'
    en: '#three-nodes-tolerate-one-failure'
  question:
    de: Sie wechseln von ZFS-Replikation zu Ceph. Was bleibt dabei gleich?
    en: You switch from ZFS replication to Ceph. What stays the same?
  options:
    - de: Die Wartezeit beim Failover
      en: The wait in a failover
      right: true
      why:
        de: Das Fencing arbeitet mit jedem Storage auf dieselbe Weise.
        en: Fencing works in the same way with any storage.
    - de: Der Datenverlust bei einem Node-Ausfall
      en: The data loss when a node fails
      why:
        de: Mit Ceph geht kein bestätigter Schreibvorgang mehr verloren.
        en: With Ceph, no confirmed write is lost any more.
    - de: Die Dauer eines Schreibvorgangs
      en: The time it takes to confirm a write
      why:
        de: Sie steigt, weil jeder Schreibvorgang auf das Netz wartet.
        en: It rises, because every write has to wait for the network.
    - de: Die Datenmenge bei einer Live-Migration einer VM
      en: The amount of data sent in a live migration
      why:
        de: Mit Ceph sehen alle Nodes die Disk bereits, übertragen wird nur der Arbeitsspeicher.
        en: With Ceph, all nodes already see the disk, so only the memory is sent.

- id: M10-Q7
  revision: 2
  type: single
  level: analyse
  lesson: L10.3
  source:
    title: 'Proxmox VE: Deploy Hyper-Converged Ceph Cluster'
    url: https://pve.proxmox.com/wiki/Deploy_Hyper-Converged_Ceph_Cluster
  read:
    de: '#der-zweite-ausfall-hält-alles-an'
    en: '#the-second-failure-stops-everything'
  question:
    de: Ein Forum rät zu `min_size 1`, damit Ceph auch mit einer einzigen Kopie weiterschreibt. Welches Risiko gehen Sie damit ein?
    en: A forum recommends `min_size 1` so that Ceph keeps writing with a single copy. What risk does this create?
  options:
    - de: Ein weiterer Defekt kostet bestätigte Daten.
      en: One more fault loses confirmed data.
      right: true
      why:
        de: Neue Daten liegen dann nur auf einer Disk, gelten aber als sicher geschrieben.
        en: New data then exists on only one disk, yet counts as safely written.
    - de: Ceph legt auch im Normalbetrieb nur eine Kopie an.
      en: Ceph keeps only one copy even when healthy.
      why:
        de: Die Zahl der Kopien bestimmt `size`, und das bleibt unverändert.
        en: The number of copies is set by `size`, which does not change.
    - de: Ein einzelner Monitor gilt dann als Mehrheit.
      en: A single monitor then counts as a majority.
      why:
        de: '`min_size` betrifft die Kopien eines Pools und nicht die Monitore.'
        en: '`min_size` applies to a pool’s copies, not to the monitors.'
    - de: Ceph prüft keine Prüfsummen mehr.
      en: Ceph stops verifying checksums.
      why:
        de: Die Prüfsummen der OSDs hängen nicht von `min_size` ab.
        en: The OSDs’ checksums do not depend on `min_size`.

- id: M10-Q8
  revision: 2
  type: multiple
  level: analyse
  lesson: L10.2
  source:
    title: 'Proxmox VE: Deploy Hyper-Converged Ceph Cluster'
    url: https://pve.proxmox.com/wiki/Deploy_Hyper-Converged_Ceph_Cluster
  read:
    de: '#was-sollten-sie-wählen'
    en: '#which-one-should-you-choose'
  question:
    de: Ein Kunde schwankt zwischen ZFS-Replikation und Ceph. Welche Umstände sprechen für ZFS?
    en: A customer is torn between ZFS replication and Ceph. Which circumstances favour ZFS?
  options:
    - de: Das Budget reicht nur für zwei Server.
      en: The budget covers only two servers.
      right: true
      why:
        de: Ceph braucht mindestens drei Nodes, ZFS kommt mit zweien und einem QDevice aus.
        en: Ceph needs at least three nodes, whereas ZFS manages with two and a QDevice.
    - de: Das Netz schafft nur 1 Gbit/s.
      en: The network runs at only 1 Gbit/s.
      right: true
      why:
        de: Die Replikation läuft im Hintergrund, bei Ceph wartet jeder Schreibvorgang auf das Netz.
        en: Replication runs in the background, whereas every Ceph write waits for the network.
    - de: Keine bestätigte Buchung darf verloren gehen.
      en: No confirmed transaction may be lost.
      why:
        de: Asynchrone Replikation verliert immer, was seit dem letzten Lauf geschrieben wurde.
        en: Asynchronous replication always loses what was written since the last run.
    - de: Der Storage soll mit jedem Node mitwachsen.
      en: Storage should grow with every node added.
      why:
        de: Das leistet Ceph, denn ein ZFS-Pool bleibt auf seinen Node beschränkt.
        en: Ceph does that, whereas a ZFS pool is confined to its node.
    - de: Der Kunde will auf Backups verzichten.
      en: The customer wants to do without backups.
      why:
        de: Beide Verfahren kopieren auch jedes Löschen und ersetzen kein Backup.
        en: Both methods copy every deletion too, so neither replaces a backup.

- id: M10-Q9
  revision: 2
  type: single
  level: understand
  lesson: L10.1
  source:
    title: 'Proxmox VE: Deploy Hyper-Converged Ceph Cluster'
    url: https://pve.proxmox.com/wiki/Deploy_Hyper-Converged_Ceph_Cluster
  read:
    de: '#osds-speichern-die-daten-monitore-führen-buch'
    en: '#osds-store-the-data-monitors-keep-track'
  question:
    de: Ihr Ceph-Cluster aus drei Nodes hat nur auf zweien einen Monitor. Was geschieht, wenn einer dieser beiden Nodes ausfällt?
    en: Your three-node Ceph cluster has monitors on only two of the nodes. What happens if one of these two nodes fails?
  options:
    - de: Ceph steht, weil die Mehrheit fehlt.
      en: Ceph stops for lack of a majority.
      right: true
      why:
        de: Einer von zwei Monitoren ist keine Mehrheit und kann den Ausfall nicht in die Karte eintragen. Erst drei verkraften einen Ausfall.
        en: One of two monitors is not a majority, so it cannot record the failure in the map. It takes three to survive the loss of one.
    - de: Ceph läuft mit dem übrigen Monitor weiter.
      en: Ceph carries on with the remaining monitor.
      why:
        de: Ein Monitor arbeitet nur, solange er zu einer Mehrheit gehört.
        en: A monitor works only as long as it is part of a majority.
    - de: Ceph läuft weiter, weil Corosync noch Quorum hat.
      en: Ceph carries on, as Corosync has quorum.
      why:
        de: Die Monitore zählen ihre Mehrheit unabhängig von Corosync.
        en: The monitors count their majority independently of Corosync.
    - de: Der dritte Node startet selbst einen Monitor.
      en: The third node starts a monitor itself.
      why:
        de: Monitore entstehen nie von selbst, Sie müssen sie anlegen.
        en: Monitors never appear by themselves. You have to create them.

- id: M10-Q10
  type: read-output
  level: analyse
  template: ceph-status
  lesson: L10.3
  source:
    title: 'Proxmox VE: Deploy Hyper-Converged Ceph Cluster'
    url: https://pve.proxmox.com/wiki/Deploy_Hyper-Converged_Ceph_Cluster
  read:
    de: '#wann-ceph-sich-selbst-heilt'
    en: '#when-ceph-heals-itself'
  question:
    de: '{host} bleibt bis morgen ausgeschaltet. In welchem Zustand ist Ceph in einer Stunde, wenn Sie nichts tun?'
    en: '{host} will stay off until tomorrow. If you do nothing, what state will Ceph be in an hour from now?'
  output: '{output}'
  options:
    - de: Es arbeitet mit den zwei übrigen Kopien weiter.
      en: It will still be running on the two remaining copies.
      right: true
      why:
        de: Zwei Kopien genügen zum Weiterarbeiten, doch für die dritte ist kein Node mehr übrig.
        en: Two copies are enough to carry on, but there is no node left for the third.
    - de: Es hat die dritte Kopie neu erstellt.
      en: It will have rebuilt the third copy.
      why:
        de: Jede Kopie muss auf einem anderen Node liegen, und es laufen nur zwei.
        en: Each copy must be on a different node, and only two are running.
    - de: Es hat nach zehn Minuten das I/O gestoppt.
      en: It will have stopped I/O after ten minutes.
      why:
        de: I/O stoppt erst unter `min_size`, und das ist mit zwei Kopien erfüllt.
        en: I/O stops only below `min_size`, which two copies satisfy.
    - de: Es hat ein Drittel der Objekte verloren.
      en: It will have lost a third of the objects.
      why:
        de: '`degraded` zählt fehlende Kopien. Jedes Objekt ist noch zweimal vorhanden.'
        en: '`degraded` counts missing copies. Every object still exists twice.'

- id: M10-Q11
  type: numeric
  level: apply
  template: ceph-warning
  lesson: L10.1
  source:
    title: 'Proxmox VE: Deploy Hyper-Converged Ceph Cluster'
    url: https://pve.proxmox.com/wiki/Deploy_Hyper-Converged_Ceph_Cluster
  read:
    de: '#wie-viel-platz-nutzbar-ist'
    en: '#how-much-space-is-usable'
  question:
    de: Ein Ceph-Cluster mit `size 3` hat {raw} TB Rohkapazität und warnt ab 85 % Füllstand. Bei wie vielen TB an Gastdaten ist diese Schwelle spätestens erreicht?
    en: A Ceph cluster with `size 3` has {raw} TB of raw capacity and warns when it is 85 % full. At how many TB of guest data does it reach this threshold at the latest?
  answer: { value: '{warning}', unit: TB, tolerance: 0.4 }
  why:
    de: Ein Drittel der Rohkapazität sind {usable} TB, und 85 % davon sind etwa {warning} TB. Planen Sie mit weniger, damit Ceph eine ausgefallene Disk noch ausgleichen kann.
    en: A third of the raw capacity is {usable} TB, and 85 % of that is about {warning} TB. Plan with less, so that Ceph still has room to heal a failed disk.
  errors:
    - value: '{usable}'
      why:
        de: Damit wäre der Cluster ganz voll. Die Warnung kommt schon bei 85 %.
        en: That would fill the cluster completely. The warning comes at 85 %.

- id: M10-Q12
  type: numeric
  level: apply
  template: dual-node-capacity
  lesson: L10.1
  source:
    title: 'Proxmox VE: Deploy Hyper-Converged Ceph Cluster'
    url: https://pve.proxmox.com/wiki/Deploy_Hyper-Converged_Ceph_Cluster
  read:
    de: '#wie-viel-platz-nutzbar-ist'
    en: '#how-much-space-is-usable'
  question:
    de: 'Zum Vergleich mit Ceph rechnen Sie zwei Nodes durch: Jeder hat {disks} SSDs zu {size} TB in Zweier-Mirrors, und alle Gäste werden repliziert. Wie viele TB an Gastdaten passen insgesamt hinein, ohne Reserve?'
    en: 'For a comparison with Ceph, you size two nodes: each has {disks} SSDs of {size} TB in two-way mirrors, and all guests are replicated. How many TB of guest data fit in total, before any reserve?'
  answer: { value: '{answer}', unit: TB, tolerance: 0.3 }
  why:
    de: Die Mirrors halbieren den Platz jedes Nodes, und der zweite Node enthält nur dieselben Daten noch einmal.
    en: The mirrors halve each node’s space, and the second node only holds the same data again.
  errors:
    - value: '{slip}'
      why:
        de: Jeder Gast liegt auf beiden Nodes, ihr Platz addiert sich also nicht.
        en: Every guest is stored on both nodes, so you cannot add the two capacities.

- id: M10-Q13
  type: single
  level: apply
  lesson: L10.3
  source:
    title: 'Proxmox VE: Deploy Hyper-Converged Ceph Cluster'
    url: https://pve.proxmox.com/wiki/Deploy_Hyper-Converged_Ceph_Cluster
  read:
    de: '#geplante-arbeiten-noout-setzen'
    en: '#planned-work-set-noout'
  question:
    de: Sie schalten einen von fünf Ceph-Nodes für eine halbe Stunde ab. Wie verhindern Sie, dass Ceph währenddessen dessen Daten umverteilt?
    en: You are shutting down one of five Ceph nodes for half an hour. How do you stop Ceph from redistributing its data in the meantime?
  options:
    - de: Sie setzen das Flag `noout`.
      en: Set the `noout` flag.
      right: true
      why:
        de: Sonst gelten seine OSDs nach zehn Minuten als `out`. Nehmen Sie das Flag danach wieder zurück.
        en: Otherwise its OSDs are marked `out` after ten minutes. Unset the flag afterwards.
    - de: Sie senken `min_size` auf 1.
      en: Lower `min_size` to 1.
      why:
        de: Das verhindert kein Umverteilen und erlaubt riskante Schreibvorgänge.
        en: That does not prevent rebalancing, and it permits risky writes.
    - de: Sie markieren seine OSDs als `out`.
      en: Mark its OSDs as `out`.
      why:
        de: Genau das löst das Umverteilen sofort aus.
        en: That is exactly what triggers the redistribution.
    - de: Sie senken `size` auf 2.
      en: Lower `size` to 2.
      why:
        de: Damit löscht Ceph im ganzen Pool die dritte Kopie.
        en: Ceph would then delete the third copy throughout the pool.

- id: M10-Q14
  type: single
  level: understand
  lesson: L10.3
  source:
    title: 'Proxmox VE: Deploy Hyper-Converged Ceph Cluster'
    url: https://pve.proxmox.com/wiki/Deploy_Hyper-Converged_Ceph_Cluster
  read:
    de: '#wann-ceph-sich-selbst-heilt'
    en: '#when-ceph-heals-itself'
  question:
    de: Ihr Ceph-Cluster aus drei Nodes soll nach einem Node-Ausfall von selbst wieder auf drei Kopien kommen. Was braucht er dafür?
    en: You want your three-node Ceph cluster to return to three copies by itself after a node fails. What does it need for that?
  options:
    - de: Einen vierten Node mit OSDs
      en: A fourth node with OSDs
      right: true
      why:
        de: Jede Kopie muss auf einem anderen Node liegen, also müssen drei übrig bleiben.
        en: Each copy has to be on a different node, so three nodes must remain.
    - de: Mehr OSDs in jedem der drei Nodes
      en: More OSDs in each of the nodes
      why:
        de: Ceph legt nie zwei Kopien auf denselben Node, egal wie viel Platz dort ist.
        en: Ceph never puts two copies on the same node, however much space it has.
    - de: Ein QDevice als vierte Stimme
      en: A QDevice as a fourth vote
      why:
        de: Ein QDevice speichert keine Daten und gehört nicht zu Ceph.
        en: A QDevice stores no data and is not part of Ceph.
    - de: Zwei weitere Monitore
      en: Two more monitors
      why:
        de: Monitore führen nur die Karte und nehmen keine Kopien auf.
        en: Monitors only keep the map and do not hold any copies.

- id: M10-Q15
  type: single
  level: analyse
  lesson: L10.2
  source:
    title: 'Proxmox VE: Deploy Hyper-Converged Ceph Cluster'
    url: https://pve.proxmox.com/wiki/Deploy_Hyper-Converged_Ceph_Cluster
  read:
    de: '#ceph-wartet-auf-jede-kopie'
    en: '#ceph-waits-for-every-copy'
  question:
    de: Nach dem Umzug von lokalem ZFS auf Ceph mit denselben SSDs schafft eine Datenbank weniger Transaktionen (Commits) pro Sekunde. Der Cluster ist gesund. Woran liegt das?
    en: After moving from local ZFS to Ceph on the same SSDs, a database manages fewer transactions (commits) per second. The cluster is healthy. Why is that?
  options:
    - de: Jeder Commit wartet auf andere Nodes.
      en: Every commit waits for other nodes.
      right: true
      why:
        de: Ceph schreibt synchron über das Netz. Das ist der Preis dafür, dass kein Datendelta entsteht.
        en: Ceph writes synchronously over the network, which is the price of having no data delta.
    - de: Jeder Commit läuft über die Verwaltungsdienste von Ceph.
      en: Every commit passes through Ceph’s management services.
      why:
        de: Die Daten gehen ohne Umweg an die Nodes, die sie speichern.
        en: The data goes directly to the nodes that store it.
    - de: Jeder Commit läuft über Corosync.
      en: Every commit goes via Corosync.
      why:
        de: Corosync verteilt nur Konfiguration und keine Daten von Gästen.
        en: Corosync distributes only configuration, never guest data.
    - de: Jeder Commit wartet auf einen Server für Dateinamen.
      en: Every commit waits for a server that tracks file names.
      why:
        de: Ceph speichert die Disk einer VM als Blöcke und kennt die Dateien darauf nicht.
        en: Ceph stores a VM’s disk as blocks and knows nothing about the files on it.

- id: M10-Q16
  type: single
  level: understand
  lesson: L10.2
  source:
    title: 'Proxmox VE: Deploy Hyper-Converged Ceph Cluster'
    url: https://pve.proxmox.com/wiki/Deploy_Hyper-Converged_Ceph_Cluster
  read:
    de: '#ceph-wartet-auf-jede-kopie'
    en: '#ceph-waits-for-every-copy'
  question:
    de: In Ihrem Cluster fällt das Storage-Netz aus, Corosync hat eigene Netze. Wie unterscheidet sich die Folge bei Ceph und bei ZFS-Replikation?
    en: The storage network in your cluster fails, while Corosync has its own networks. How does the effect differ between Ceph and ZFS replication?
  options:
    - de: Mit Ceph hängen die VMs, mit ZFS veralten nur die Replikate.
      en: With Ceph the VMs hang, and with ZFS only the replicas age.
      right: true
      why:
        de: Ceph braucht das Netz für jeden Zugriff, ZFS nur für die Replikation.
        en: Ceph needs the network for every access, whereas ZFS needs it only for replication.
    - de: Mit ZFS hängen die VMs, mit Ceph altern die Kopien.
      en: With ZFS the VMs hang, and with Ceph the copies age.
      why:
        de: ZFS schreibt lokal weiter, und Ceph bestätigt nichts, was es nicht kopieren kann.
        en: ZFS keeps writing locally, and Ceph does not acknowledge writes that it cannot copy.
    - de: In beiden Fällen laufen die VMs auf lokalen Kopien weiter.
      en: In both cases, the VMs carry on with their local copies.
      why:
        de: Eine lokale Kopie allein genügt Ceph nicht für I/O.
        en: One local copy is not enough for Ceph to allow I/O.
    - de: In beiden Fällen löst HA einen Failover aus.
      en: In both cases, HA triggers a failover.
      why:
        de: HA überwacht Quorum und Gastprozesse, aber nicht das Storage-Netz.
        en: HA monitors quorum and guest processes, but not the storage network.

- id: M10-Q17
  type: single
  level: remember
  lesson: L10.1
  source:
    title: 'Proxmox VE: Deploy Hyper-Converged Ceph Cluster'
    url: https://pve.proxmox.com/wiki/Deploy_Hyper-Converged_Ceph_Cluster
  read:
    de: '#wie-ein-schreibzugriff-seine-drei-disks-findet'
    en: '#how-a-write-finds-its-three-disks'
  question:
    de: Ihr Ceph-Cluster hat sechs OSDs je Node und die Standardeinstellungen. Wo legt er die drei Kopien eines Objekts ab?
    en: Your Ceph cluster has six OSDs in each node and the default settings. Where does it put the three copies of an object?
  options:
    - de: Auf drei verschiedenen Nodes
      en: On three different nodes
      right: true
      why:
        de: So kostet ein ausgefallener Node nur eine der Kopien.
        en: That way, a failed node costs only one of the copies.
    - de: Auf den drei leersten Disks im Cluster
      en: On the three emptiest disks
      why:
        de: Diese könnten im selben Node stecken und gemeinsam ausfallen.
        en: Those could be in the same node and fail together.
    - de: Auf drei Disks im Node der VM
      en: On three disks in the VM’s node
      why:
        de: Der Ort der Daten hängt bei Ceph nicht davon ab, wo die VM läuft.
        en: In Ceph, the location of the data does not depend on where the VM runs.
    - de: Auf den drei Monitoren
      en: On the three monitors
      why:
        de: Objekte liegen auf OSDs, die Monitore führen nur die Karte.
        en: Objects are stored on OSDs, while the monitors only keep the map.
