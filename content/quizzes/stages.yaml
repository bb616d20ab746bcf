- id: M3-Q1
  revision: 2
  type: match
  level: understand
  lesson: L3.1
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#die-drei-ausbaustufen-im-vergleich'
    en: '#the-three-architectures-compared'
  question:
    de: Ein Node verliert mitten im Betrieb den Strom, seine Disks bleiben heil. Was erleben die Benutzer einer VM im jeweiligen Aufbau?
    en: A node loses power during the working day, and its disks are undamaged. What do the users of a VM experience in each setup?
  pairs:
    - left:
        de: Einzelner Node
        en: Single node
      right:
        de: Stillstand bis zur Reparatur, gespeicherte Daten sind da
        en: Down until repaired, saved data intact
      why:
        de: Kein anderer Node kann übernehmen, aber die Disks enthalten alles Geschriebene.
        en: No other node can take over, but the disks hold everything that was written.
    - left:
        de: Dual Node mit ZFS und dritter Stimme
        en: ZFS dual node with a third vote
      right:
        de: Minuten Stillstand, die jüngsten Daten fehlen
        en: Down for minutes, latest data missing
      why:
        de: Die VM startet von der Kopie, also mit dem Stand der letzten Übertragung.
        en: The VM starts from the copy, which dates from the last transfer.
    - left:
        de: Drei Nodes mit Ceph
        en: Three nodes with Ceph
      right:
        de: Minuten Stillstand, gespeicherte Daten sind da
        en: Down for minutes, saved data intact
      why:
        de: Jeder bestätigte Schreibvorgang liegt bereits auf den anderen Nodes.
        en: Every acknowledged write is already on the other nodes.
  why:
    de: Der zweite Node verkürzt die Ausfallzeit, Ceph vermeidet zusätzlich den Datenverlust.
    en: A second node shortens the downtime, and Ceph also avoids the data loss.

- id: M3-Q2
  revision: 2
  type: single
  level: understand
  lesson: L3.1
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#ceph-cluster'
    en: '#ceph-cluster'
  question:
    de: Ihr Failover mit ZFS-Replikation dauert vier Minuten. Ihre Chefin fragt, wie lange es mit Ceph dauern würde. Was antworten Sie?
    en: With ZFS replication, your failover takes four minutes. Your manager asks how long it would take with Ceph. What do you tell her?
  options:
    - de: Etwa gleich lang
      en: About as long
      right: true
      why:
        de: Der Cluster wartet in beiden Fällen das Fencing ab und startet die VM dann neu.
        en: In both cases, the cluster waits for fencing and then restarts the VM.
    - de: Nur noch die Bootzeit der VM
      en: Only as long as the VM takes to boot
      why:
        de: Auch mit Ceph muss der Cluster warten, bis der alte Node sicher gestoppt ist.
        en: Even with Ceph, the cluster has to wait until the old node has certainly stopped.
    - de: Weniger als eine Sekunde
      en: Less than one second
      why:
        de: Das schafft eine Live-Migration, aber nur von einem laufenden Node.
        en: A live migration achieves that, but only from a node that is still running.
    - de: Ein Replikationsintervall weniger
      en: One replication interval less
      why:
        de: Das Intervall bestimmt den Datenverlust und nicht die Dauer des Failovers.
        en: The interval determines the data loss, not how long the failover takes.

- id: M3-Q3
  revision: 2
  type: multiple
  level: analyse
  lesson: L3.1
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#die-drei-ausbaustufen-im-vergleich'
    en: '#the-three-architectures-compared'
  question:
    de: Sie prüfen einen Cluster aus zwei Nodes, dem ein kleiner Rechner die dritte Stimme liefert. Welche Befunde sind ein Single Point of Failure?
    en: You are auditing a two-node cluster in which a small machine casts the third vote. Which of these findings are single points of failure?
  options:
    - de: Alle Netze laufen über denselben Switch.
      en: All networks run through the same switch.
      right: true
      why:
        de: Fällt er aus, erreichen weder die Nodes einander noch die Benutzer die VMs.
        en: If it fails, the nodes cannot reach each other and users cannot reach the VMs.
    - de: Beide Nodes hängen am selben Stromkreis.
      en: Both nodes are on the same power circuit.
      right: true
      why:
        de: Eine einzige Sicherung schaltet beide Nodes zugleich ab.
        en: One blown fuse turns off both nodes at once.
    - de: Der kleine Rechner ist eine VM auf PMX1.
      en: The small machine is a VM on PMX1.
      right: true
      why:
        de: Mit PMX1 verschwinden dann zwei der drei Stimmen.
        en: Two of the three votes then disappear together with PMX1.
    - de: PMX2 hat nur ein Netzteil.
      en: PMX2 has only one power supply.
      why:
        de: Sein Ausfall trifft nur PMX2, und PMX1 übernimmt die Gäste.
        en: Its failure affects only PMX2, and PMX1 takes over the guests.
    - de: Der kleine Rechner hat nur eine Disk.
      en: The small machine has only one disk.
      why:
        de: Ohne seine Stimme haben beide Nodes zusammen weiterhin Quorum.
        en: Without its vote, the two nodes together still have quorum.

- id: M3-Q4
  revision: 2
  type: numeric
  level: apply
  topics: [downtime-budget]
  template: maintenance
  lesson: L2.2
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#vom-prozentwert-zur-ausfallzeit'
    en: '#from-percentage-to-downtime'
  question:
    de: Ein einzelner Node steht {windows}-mal im Jahr für je {minutes} min zur Wartung still und fällt sonst nie aus. Wie hoch ist seine Verfügbarkeit in Prozent, auf drei Nachkommastellen?
    en: A single node is down for maintenance {windows} times a year, for {minutes} min each time, and never fails otherwise. What is its availability in per cent, to three decimal places?
  answer: { value: '{answer}', unit: '%', tolerance: 0.002 }
  why:
    de: Die Wartung summiert sich auf {hours} h, die Verfügbarkeit ist also 1 − {hours} / 8.760.
    en: The maintenance adds up to {hours} h, so the availability is 1 − {hours} / 8,760.
  errors:
    - value: '{slip}'
      why:
        de: Das berücksichtigt nur eines der {windows} Wartungsfenster.
        en: That counts only one of the {windows} maintenance windows.

- id: M3-Q5
  revision: 2
  type: single
  level: apply
  lesson: L3.1
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#die-drei-ausbaustufen-im-vergleich'
    en: '#the-three-architectures-compared'
  question:
    de: PMX1 braucht mittags einen Neustart, und seine VMs sollen erreichbar bleiben. Wie gehen Sie vor?
    en: PMX1 needs a reboot at midday, and its VMs have to stay reachable. How do you proceed?
  options:
    - de: Sie migrieren die VMs vorher live.
      en: You live-migrate the VMs first.
      right: true
      why:
        de: Die VMs pausieren dabei nur einen Sekundenbruchteil und behalten ihren Zustand.
        en: The VMs pause for only a fraction of a second and keep their state.
    - de: Sie schalten PMX1 aus und überlassen HA den Rest.
      en: You power off PMX1 and leave the rest to HA.
      why:
        de: Ein Failover kostet etwa vier Minuten und startet die VMs neu.
        en: A failover takes about four minutes and restarts the VMs.
    - de: Sie speichern ihren Zustand samt Arbeitsspeicher.
      en: You save their state, including the memory.
      why:
        de: Ein gespeicherter Zustand hält während des Neustarts keinen Dienst am Laufen.
        en: A saved state does not keep a service running during the reboot.
    - de: Sie stoßen vorher die Replikation an.
      en: You trigger a replication run first.
      why:
        de: Das aktualisiert nur die Kopie auf PMX2. Die VMs laufen weiterhin auf PMX1.
        en: That only updates the copy on PMX2. The VMs are still running on PMX1.

- id: M3-Q6
  revision: 2
  type: single
  level: analyse
  topics: [rto-rpo]
  lesson: L3.3
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#die-einfachste-stufe-wählen-die-rto-und-rpo-einhält'
    en: '#choose-the-simplest-architecture-for-your-rto-and-rpo'
  question:
    de: Ein Logistikbetrieb verlangt eine RTO von 10 Minuten und eine RPO von 30 Minuten. Es gibt zwei Server und einen Mini-PC. Welcher Aufbau erfüllt das?
    en: A warehouse needs an RTO of 10 minutes and an RPO of 30 minutes. It has two servers and a mini PC. Which setup meets both?
  options:
    - de: ZFS-Replikation mit dem Mini-PC als QDevice
      en: ZFS replication with the mini PC as QDevice
      right: true
      why:
        de: Ein Failover dauert etwa vier Minuten, und das Standardintervall von 15 Minuten hält die RPO ein.
        en: A failover takes about four minutes, and the default interval of 15 minutes meets the RPO.
    - de: ZFS-Replikation mit dem Mini-PC als Backup-Ziel
      en: ZFS replication with the mini PC as backup target
      why:
        de: Ohne dritte Stimme hat der übrige Node kein Quorum und übernimmt nichts.
        en: Without a third vote, the remaining node has no quorum and takes over nothing.
    - de: Ceph auf beiden Servern mit dem Mini-PC als QDevice
      en: Ceph on both servers with the mini PC as QDevice
      why:
        de: Ceph braucht drei Nodes mit Storage. Ein QDevice stimmt nur in Corosync ab.
        en: Ceph needs three nodes with storage. A QDevice votes only in Corosync.
    - de: Ein Server mit nächtlichem Backup auf den zweiten
      en: One server, backed up nightly to the other
      why:
        de: Damit kann die Arbeit eines ganzen Tages verloren gehen.
        en: That can lose a whole day’s work, far more than the RPO allows.

- id: M3-Q7
  revision: 2
  type: numeric
  level: apply
  topics: [rto-rpo]
  template: worst-loss
  lesson: L3.3
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#die-einfachste-stufe-wählen-die-rto-und-rpo-einhält'
    en: '#choose-the-simplest-architecture-for-your-rto-and-rpo'
  question:
    de: Ein Replikationsjob startet alle {interval} Minuten, und jeder Lauf dauert {transfer} s. Wie viele Minuten an Daten verlieren Sie im schlimmsten Fall, wenn kein Lauf fehlschlägt?
    en: A replication job starts every {interval} minutes, and each run takes {transfer} s. If no run fails, how many minutes of data can you lose in the worst case?
  answer: { value: '{answer}', unit: min, tolerance: 0.06 }
  why:
    de: 'Kurz vor dem Ende eines Laufs gilt noch der Stand vom Beginn des vorigen: {interval} min + {transfer} s.'
    en: 'Just before a run finishes, the replica still dates from the start of the previous one: {interval} min + {transfer} s.'
  errors:
    - value: '{interval}'
      why:
        de: Ein Lauf zählt erst, wenn er fertig ist. Seine Dauer kommt also hinzu.
        en: A run counts only once it has finished, so add its duration.
    - value: '{mean}'
      why:
        de: Das ist der mittlere Verlust. Gefragt ist der schlimmste Fall.
        en: That is the average loss, but the question asks for the worst case.

- id: M3-Q8
  revision: 2
  type: single
  level: apply
  lesson: L3.3
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#platz-für-einen-ausfall-lassen-n1'
    en: '#leave-room-for-a-failure-n1'
  question:
    de: Ihre zwei Nodes haben je 192 GiB RAM für Gäste. Alle Gäste sollen den Ausfall eines Nodes überstehen. Wie viel dürfen sie zusammen belegen?
    en: Each of your two nodes has 192 GiB of RAM for guests. All guests must survive the failure of one node. How much may they use in total?
  options:
    - de: 192 GiB
      en: 192 GiB
      right: true
      why:
        de: Nach einem Ausfall muss ein einziger Node alle Gäste tragen.
        en: After a failure, a single node has to run all the guests.
    - de: 96 GiB
      en: 96 GiB
      why:
        de: Das ist der Anteil je Node bei gleicher Verteilung, nicht die Summe.
        en: That is the share per node if they are spread evenly, not the total.
    - de: 307 GiB (80 %)
      en: 307 GiB (80 %)
      why:
        de: Eine Reserve von 20 % ersetzt keinen ganzen Node.
        en: A reserve of 20 % cannot replace a whole node.
    - de: 384 GiB mit Ballooning
      en: 384 GiB with ballooning
      why:
        de: Ballooning gibt nur ungenutzten Arbeitsspeicher frei und ersetzt keinen ganzen Node.
        en: Ballooning frees only unused memory and cannot make up for a whole node.

- id: M3-Q9
  revision: 3
  type: single
  level: apply
  lesson: L3.3
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#wann-ein-server-genügt-und-wann-zwei-zu-wenig-sind'
    en: '#when-one-server-is-enough-and-when-two-are-not'
  question:
    de: Ein kleines Büro betreibt einen Single Node. Auch wenn dieser Server zerstört wird, gelten eine RTO von vier Stunden und eine RPO von zwei Stunden. Welche Vorsorge hält beides ein?
    en: A small office runs a single node. Even if that server is destroyed, the office needs an RTO of four hours and an RPO of two hours. Which precautions meet both?
  options:
    - de: Stündliche Backups und ein Ersatzgerät
      en: Hourly backups and a spare machine
      right: true
      why:
        de: Die Backups auf einem anderen System halten die RPO ein, und Sie können sie sofort auf das Ersatzgerät zurückspielen.
        en: The backups on another system meet the RPO, and you can restore them to the spare machine at once.
    - de: Gespiegelte Disks und ein Ersatzgerät
      en: Mirrored disks and a spare machine
      why:
        de: Beide Disks werden mit dem Server zerstört. Für das Ersatzgerät bleiben also keine Daten.
        en: Both disks are destroyed with the server, so there is no data for the spare machine.
    - de: Stündliche Backups und Austausch am Folgetag
      en: Hourly backups and next-day replacement
      why:
        de: Die Backups halten die RPO ein, doch ein Tag Warten auf die Hardware verfehlt die RTO.
        en: The backups meet the RPO, but waiting a day for the hardware misses the RTO.
    - de: Gespiegelte Disks und Austausch am Folgetag
      en: Mirrored disks and next-day replacement
      why:
        de: Das verfehlt beides, denn die Daten gehen mit dem Server verloren, und der neue kommt zu spät.
        en: That misses both, because the data is lost with the server and the new one comes too late.

- id: M3-Q10
  type: numeric
  level: apply
  topics: [rto-rpo]
  template: longest-interval
  lesson: L3.3
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#die-einfachste-stufe-wählen-die-rto-und-rpo-einhält'
    en: '#choose-the-simplest-architecture-for-your-rto-and-rpo'
  question:
    de: Sie haben eine RPO von {rpo} Minuten zugesagt, und ein Replikationslauf dauert bis zu {transfer} Minuten. Wie lang darf das Intervall höchstens sein, wenn kein Lauf fehlschlägt?
    en: You have promised an RPO of {rpo} minutes, and a replication run takes up to {transfer} minutes. What is the longest interval you can use if no run fails?
  answer: { value: '{answer}', unit: min, tolerance: 0 }
  why:
    de: 'Intervall und Dauer müssen zusammen in die RPO passen: {rpo} − {transfer} = {answer} min.'
    en: 'The interval and the duration together must fit into the RPO: {rpo} − {transfer} = {answer} min.'
  errors:
    - value: '{rpo}'
      why:
        de: Während ein Lauf überträgt, altert das vorige Replikat über das Intervall hinaus.
        en: While a run is in progress, the previous replica grows older than the interval.

- id: M3-Q11
  type: numeric
  level: apply
  template: ram-reserve
  lesson: L3.3
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#platz-für-einen-ausfall-lassen-n1'
    en: '#leave-room-for-a-failure-n1'
  question:
    de: Ihr Cluster hat {nodes} Nodes mit je {ram} GiB RAM für Gäste. Wie viel dürfen alle Gäste zusammen höchstens belegen, wenn ein Node ausfallen darf?
    en: Your cluster has {nodes} nodes, each with {ram} GiB of RAM for guests. How much may all guests use together if the cluster has to tolerate one failed node?
  answer: { value: '{answer}', unit: GiB, tolerance: 0 }
  why:
    de: 'Nach dem Ausfall bleiben {left} Nodes: {left} · {ram} GiB = {answer} GiB. Planen Sie mit etwas weniger, denn eine VM lässt sich nicht auf zwei Nodes aufteilen.'
    en: 'After the failure, {left} nodes remain: {left} · {ram} GiB = {answer} GiB. Plan with somewhat less, because a VM cannot be split between nodes.'
  errors:
    - value: '{slip}'
      why:
        de: Dann bleibt kein Platz für die Gäste des ausgefallenen Nodes.
        en: That leaves no room for the guests of the failed node.

- id: M3-Q12
  type: single
  level: analyse
  topics: [rto-rpo]
  lesson: L3.3
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#wann-ein-server-genügt-und-wann-zwei-zu-wenig-sind'
    en: '#when-one-server-is-enough-and-when-two-are-not'
  question:
    de: Ein Zahlungsdienst darf bei einem Node-Ausfall keine bestätigte Buchung verlieren. Fünf Minuten Stillstand sind erlaubt. Welcher Aufbau passt?
    en: A payment service must not lose a single confirmed transaction when a node fails. Five minutes of downtime are acceptable. Which setup fits?
  options:
    - de: Drei Nodes mit Ceph als Storage
      en: Three nodes that share Ceph storage
      right: true
      why:
        de: Ceph bestätigt erst, wenn mehrere Nodes geschrieben haben, und ein Failover dauert etwa vier Minuten.
        en: Ceph confirms a write only once several nodes have it, and a failover takes about four minutes.
    - de: Zwei Nodes mit minütlicher Replikation
      en: Two nodes replicating every minute
      why:
        de: Die Replikation ist asynchron und verliert auch dann bis zu einer guten Minute.
        en: Replication is asynchronous and can still lose a little over a minute.
    - de: Drei Nodes mit Replikation auf beide anderen
      en: Three nodes replicating to each other
      why:
        de: Mehr Replikate sind nicht aktueller. Jedes zeigt den Stand des letzten Laufs.
        en: More replicas are no fresher. Each one dates from the last run.
    - de: Ein Node mit Dreifach-Mirror
      en: One node with a triple mirror
      why:
        de: Die Daten bleiben erhalten, aber eine Reparatur dauert länger als fünf Minuten.
        en: The data survives, but a repair takes longer than five minutes.

- id: M3-Q13
  type: read-output
  level: analyse
  template: link-status
  lesson: L3.2
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#welche-fehler-einen-alarm-auslösen'
    en: '#which-faults-send-an-alert'
  question:
    de: Alle Gäste laufen, und niemand hat eine Störung gemeldet. Bei einer Kontrolle sehen Sie diese Ausgabe. Was bedeutet sie?
    en: All guests are running, and nobody has reported a problem. During a routine check, you see this output. What does it mean?
  output: '{output}'
  options:
    - de: Corosync läuft ohne Reserve über Link {up}.
      en: Corosync is running on link {up} with no spare.
      right: true
      why:
        de: Link {down} ist getrennt. Fällt auch der andere aus, sehen die Nodes einander nicht mehr.
        en: Link {down} is disconnected. If the other one fails too, the nodes lose contact.
    - de: Node 2 hat den Cluster verlassen.
      en: Node 2 has left the cluster.
      why:
        de: Über Link {up} ist Node 2 weiterhin verbunden, und ein Link genügt.
        en: Node 2 is still connected on link {up}, and one link is enough.
    - de: Link {down} ruht planmäßig, bis er gebraucht wird.
      en: Link {down} is idle by design until it is needed.
      why:
        de: Auch ein gerade ungenutzter Link wird überwacht und müsste `connected` zeigen.
        en: Even a link that is not in use is monitored and should show `connected`.
    - de: Node 2 hat nur noch eine halbe Stimme.
      en: Node 2 now has only half a vote.
      why:
        de: Stimmen gehören zu Nodes und hängen nicht von der Zahl der Links ab.
        en: Votes belong to nodes and do not depend on the number of links.

- id: M3-Q14
  type: single
  level: analyse
  topics: [quorum-partition]
  template: failover-place
  lesson: L7.3
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#das-qdevice-liefert-die-dritte-stimme'
    en: '#the-qdevice-casts-the-third-vote'
  question:
    de: VM 100 läuft mit Replikation und HA auf PMX1, in einem Cluster aus zwei Nodes mit QDevice. {event} Wo läuft die VM fünf Minuten später?
    en: VM 100 runs on PMX1, with replication and HA, in a two-node cluster with a QDevice. {event} Where is the VM running five minutes later?
  watch: '{watch}'
  options:
    - de: Weiterhin auf PMX1
      en: Still on PMX1
      right: '{isFirst}'
      why:
        de: Beide Nodes erreichen das QDevice. Es gibt seine Stimme dem Node mit der kleinsten Nummer, also behält PMX1 das Quorum und die VM.
        en: Both nodes reach the QDevice. It gives its vote to the node with the lowest number, so PMX1 keeps quorum and the VM.
      whyNot:
        de: Dazu müsste PMX1 das Quorum behalten. Er erreicht aber weder PMX2 noch das QDevice.
        en: PMX1 would have to keep quorum, but it reaches neither PMX2 nor the QDevice.
    - de: Neu gestartet auf PMX2
      en: Restarted on PMX2
      right: '{isSecond}'
      why:
        de: Nur PMX2 erreicht noch das QDevice und hat damit das Quorum. PMX1 setzt sich zurück, danach startet PMX2 die VM.
        en: Only PMX2 still reaches the QDevice, so it has quorum. PMX1 resets itself, and PMX2 then starts the VM.
      whyNot:
        de: Dazu bräuchte PMX2 die Stimme des QDevice, und die bekommt er hier nicht.
        en: PMX2 would need the QDevice’s vote, and it does not get it here.
    - de: Auf beiden Nodes zugleich
      en: On both nodes at once
      right: '{isBoth}'
      why:
        de: Ein Node ohne Quorum setzt sich zurück, bevor der andere die VM startet.
        en: A node without quorum resets itself before the other one starts the VM.
    - de: Auf keinem Node
      en: Nowhere
      right: '{isNeither}'
      why:
        de: PMX1 ist aus, und ohne das QDevice hat PMX2 nur eine von drei Stimmen. Er darf die VM nicht starten.
        en: PMX1 is off, and without the QDevice, PMX2 has only one of three votes. It may not start the VM.
      whyNot:
        de: Ein Node hat zusammen mit dem QDevice noch zwei von drei Stimmen und betreibt die VM.
        en: One node and the QDevice still have two of the three votes, so that node runs the VM.

- id: M3-Q16
  type: multiple
  level: understand
  lesson: L0.1
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#ausfallzeit-und-datenverlust-sind-zwei-größen'
    en: '#downtime-and-data-loss-are-measured-separately'
  question:
    de: Sie verkürzen das Replikationsintervall von 15 Minuten auf eine Minute. Was verbessert sich dadurch?
    en: You shorten the replication interval from 15 minutes to one minute. What does this improve?
  options:
    - de: Der Datenverlust bei einem Node-Ausfall
      en: The data loss when a node fails
      right: true
      why:
        de: Der Datenverlust reicht bis zur letzten Replikation zurück, und die ist jetzt jünger.
        en: The data loss reaches back to the last replication, which is now more recent.
    - de: Die Zeit bis zum Neustart der VM
      en: The time until the VM restarts
      why:
        de: Der Cluster muss das Fencing abwarten, wie frisch das Replikat auch ist.
        en: The cluster has to wait for fencing, however recent the replica is.
    - de: Der Schutz vor versehentlichem Löschen
      en: The protection against accidental deletion
      why:
        de: Das Löschen erreicht das Replikat jetzt sogar schneller.
        en: A deletion now reaches the replica even sooner than before.
    - de: Die Zahl der verkraftbaren Node-Ausfälle
      en: The number of node failures you can survive
      why:
        de: Sie hängt von Stimmen und Kopien ab, und davon kommt keine hinzu.
        en: That depends on votes and copies, and you have added neither.

- id: M3-Q17
  type: single
  level: remember
  lesson: L3.1
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#ceph-cluster'
    en: '#ceph-cluster'
  question:
    de: Ein Angebot für einen Ceph-Cluster verspricht „kein Datendelta“. Was ist damit zugesagt, wenn ein Node ausfällt?
    en: A quote for a Ceph cluster promises “no data delta”. What does that guarantee when a node fails?
  options:
    - de: Bestätigte Schreibvorgänge bleiben erhalten.
      en: Confirmed writes are preserved.
      right: true
      why:
        de: Sie liegen bereits auf mehreren Nodes, wenn der Gast die Bestätigung erhält.
        en: They are already on several nodes when the guest receives the confirmation.
    - de: Auch der Schreibcache des Gasts bleibt erhalten.
      en: The guest’s write cache is preserved too.
      why:
        de: Dieser Cache liegt im RAM des ausgefallenen Nodes und hat Ceph nie erreicht.
        en: That cache was in the failed node’s RAM and never reached Ceph.
    - de: Die Gäste laufen ohne Neustart weiter.
      en: Guests carry on without a restart.
      why:
        de: Die Gäste des ausgefallenen Nodes starten auch mit Ceph neu.
        en: The failed node’s guests are restarted, even with Ceph.
    - de: Frühere Stände lassen sich zurückholen.
      en: Earlier states can be restored.
      why:
        de: Alle Kopien zeigen den neuesten Stand. Für frühere brauchen Sie Backups.
        en: All copies hold the latest state. You need backups for earlier ones.

- id: M3-Q18
  type: numeric
  level: apply
  topics: [rto-rpo]
  lesson: L3.2
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#der-zweite-fehler-wird-teuer'
    en: '#the-second-fault-is-expensive'
  question:
    de: Eine VM wird alle 15 Minuten repliziert. Der Lauf um 9:15 Uhr gelingt, danach schlagen alle Läufe unbemerkt fehl. Um 12:45 Uhr fällt PMX1 aus, um 12:49 Uhr läuft die VM auf PMX2 wieder. Wie viele Stunden an Daten fehlen?
    en: A VM is replicated every 15 minutes. The run at 09:15 succeeds, but all later runs fail unnoticed. PMX1 fails at 12:45, and the VM is back on PMX2 at 12:49. How many hours of data are missing?
  answer: { value: 3.5, unit: h, tolerance: 0.02 }
  why:
    de: Die VM startet vom Replikat von 9:15 Uhr. Es fehlt also alles von da an bis zum Ausfall um 12:45 Uhr.
    en: The VM restarts from the replica of 09:15, so everything from then until the crash at 12:45 is missing.
  errors:
    - value: 0.25
      why:
        de: Das ist das Intervall. Es begrenzt den Verlust nur, solange die Läufe gelingen.
        en: That is the interval, which limits the loss only as long as the runs succeed.
    - value: 3.57
      why:
        de: Während des Failovers schreibt die VM nichts, diese vier Minuten zählen also nicht mit.
        en: The VM writes nothing during the failover, so those four minutes do not count.

- id: M3-Q19
  type: single
  level: analyse
  lesson: L3.2
  source:
    title: 'Proxmox VE Administration Guide: Notifications'
    url: https://pve.proxmox.com/pve-docs/chapter-notifications.html
  read:
    de: '#welche-fehler-einen-alarm-auslösen'
    en: '#which-faults-send-an-alert'
  question:
    de: Ihr Matcher leitet nur Benachrichtigungen mit dem Schweregrad „Fehler“ weiter, und Mails über fehlgeschlagene Backups kommen an. Nun fällt eine Disk in einem ZFS-Mirror aus, doch es kommt keine Mail. Warum nicht?
    en: Your matcher forwards only notifications with the severity “error”, and you do get mails about failed backups. A disk in a ZFS mirror fails, but no mail arrives. Why not?
  options:
    - de: Die Meldung von ZFS wird als „Unbekannt“ eingestuft.
      en: The message from ZFS is rated as “unknown”.
      right: true
      why:
        de: ZED schreibt an Root, und Proxmox VE leitet das mit dem Schweregrad „Unbekannt“ weiter. Den lässt Ihr Matcher nicht durch.
        en: ZED mails the root user, and Proxmox VE passes that on with the severity “unknown”, which your matcher drops.
    - de: Die Meldung von ZFS wird als „Warnung“ eingestuft.
      en: The message from ZFS is rated as “warning”.
      why:
        de: Proxmox VE bewertet Mails an Root nicht. Auch Warnungen zuzulassen, würde deshalb nicht helfen.
        en: Proxmox VE does not rate mails to the root user, so allowing warnings would not help.
    - de: ZFS meldet erst den Verlust des ganzen Pools.
      en: ZFS reports only the loss of a whole pool.
      why:
        de: Der ZFS-Dienst ZED meldet auch eine einzelne ausgefallene Disk.
        en: The ZFS service ZED reports a single failed disk too.
    - de: ZFS meldet Disks erst nach einem Scrub.
      en: ZFS reports disks only after a scrub.
      why:
        de: ZED schickt seine Mail beim Ausfall der Disk und wartet auf keinen Scrub.
        en: ZED sends its mail when the disk fails, without waiting for a scrub.

- id: M3-Q20
  type: multiple
  level: remember
  lesson: L3.2
  source:
    title: 'Proxmox VE Administration Guide: Notifications'
    url: https://pve.proxmox.com/pve-docs/chapter-notifications.html
  read:
    de: '#welche-fehler-einen-alarm-auslösen'
    en: '#which-faults-send-an-alert'
  question:
    de: Ihr Cluster schickt alle Benachrichtigungen an Ihr Postfach, ein weiteres Monitoring gibt es nicht. Zu welchen dieser Fehler bekommen Sie eine Nachricht?
    en: Your cluster sends all its notifications to your mailbox, and you have no other monitoring. Which of these faults do you get a message about?
  options:
    - de: Eine Disk im Pool fällt aus.
      en: A disk in the pool fails.
      right: true
      why:
        de: Der ZFS-Dienst ZED schreibt an Root, und Proxmox VE leitet die Nachricht weiter.
        en: The ZFS service ZED mails the root user, and Proxmox VE passes the message on.
    - de: Ein Replikationslauf schlägt fehl.
      en: A replication run fails.
      right: true
      why:
        de: Das meldet Proxmox VE selbst, wenn auch nicht bei jedem weiteren Fehlschlag.
        en: Proxmox VE reports that itself, although not for every repeated failure.
    - de: Das QDevice fällt aus.
      en: The QDevice fails.
      why:
        de: Das meldet niemand. Ihr eigenes Monitoring muss die Stimmen in `pvecm status` zählen.
        en: Nothing reports this, so your own monitoring has to count the votes in `pvecm status`.
    - de: Ein Corosync-Link fällt aus.
      en: One Corosync link fails.
      why:
        de: Der andere Link übernimmt ohne jede Nachricht. Sie sehen es mit `corosync-cfgtool -s`.
        en: The other link takes over without any message. You can see it with `corosync-cfgtool -s`.
    - de: Der Pool ist fast voll.
      en: The pool is almost full.
      why:
        de: Davor warnt keine Nachricht. Überwachen Sie deshalb selbst `AVAIL` in `zfs list`.
        en: No message warns you of that, so monitor `AVAIL` in `zfs list` yourself.

- id: M3-Q21
  type: single
  level: understand
  lesson: L3.2
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#welche-fehler-einen-alarm-auslösen'
    en: '#which-faults-send-an-alert'
  question:
    de: Am Morgen finden Sie drei Mails über fehlgeschlagene Läufe eines Replikationsjobs. Seit sechs Stunden ist keine weitere gekommen. Was schließen Sie daraus über den Job?
    en: In the morning, you find three mails about failed runs of a replication job. No more have arrived for six hours. What can you conclude about the job?
  options:
    - de: Er kann noch bei jedem Versuch scheitern.
      en: It may still be failing at every attempt.
      right: true
      why:
        de: Nach drei Fehlschlägen meldet sich Proxmox VE nur noch im Abstand von Tagen. Prüfen Sie `LastSync` in `pvesr status`.
        en: After three failures, Proxmox VE reports only at intervals of days. Check `LastSync` in `pvesr status`.
    - de: Er muss beim vierten Versuch gelungen sein.
      en: It must have succeeded at the fourth attempt.
      why:
        de: Das Postfach bliebe genauso still, wenn der Job weiterhin fehlschlagen würde.
        en: The mailbox would be just as silent if the job were still failing.
    - de: Er kann automatisch deaktiviert worden sein.
      en: It may have been disabled automatically.
      why:
        de: Proxmox VE gibt einen Job nicht auf, sondern versucht es jede halbe Stunde erneut.
        en: Proxmox VE does not give up on a job, but keeps retrying every half hour.
    - de: Er wartet auf Ihre Bestätigung.
      en: It is waiting for your confirmation.
      why:
        de: Ein fehlgeschlagener Job versucht es von selbst erneut und braucht keine Bestätigung.
        en: A failed job retries by itself and needs no confirmation.
