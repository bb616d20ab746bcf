- id: M11-Q1
  revision: 2
  type: single
  level: analyse
  lesson: L2.3
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#gemeinsame-ursachen-hebeln-die-redundanz-aus'
    en: '#common-causes-defeat-redundancy'
  question:
    de: Ihr Cluster aus zwei Nodes mit QDevice läuft, und Sie wollen die jährliche Ausfallzeit weiter senken. Was davon verursacht meist am meisten?
    en: Your two-node cluster with a QDevice is running, and you want to cut its yearly downtime further. Which of these usually causes the most?
  options:
    - de: Fehler mit gemeinsamer Ursache
      en: Faults that the nodes have in common
      right: true
      why:
        de: Sie treffen beide Nodes zugleich, der zweite Node hilft also nicht.
        en: They hit both nodes at once, so the second node is no help.
    - de: Die Dauer der Failovers
      en: The time that failovers take
      why:
        de: Ein Failover alle paar Jahre kostet im Mittel nur etwa eine Minute im Jahr.
        en: One failover every few years costs only about a minute a year on average.
    - de: Zufällig gleichzeitige Defekte beider Nodes
      en: Coincidental faults in both nodes at once
      why:
        de: Unabhängige Doppelausfälle kosten rechnerisch nur Sekunden im Jahr.
        en: Independent double failures cost only seconds a year on paper.
    - de: Die Pausen der Live-Migrationen
      en: The pauses during live migrations
      why:
        de: Eine solche Pause dauert deutlich weniger als eine Sekunde.
        en: Each of these pauses lasts well under a second.

- id: M11-Q2
  revision: 2
  type: match
  level: understand
  lesson: L11.1
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#fünf-risiken-fünf-schutzmaßnahmen'
    en: '#five-risks-five-safeguards'
  question:
    de: Sie erklären einem Kunden Ihren Entwurf. Was schützt vor welchem Risiko?
    en: You are explaining your design to a customer. What protects against each risk?
  pairs:
    - left:
        de: Zwei Hälften des Clusters ändern die Konfiguration.
        en: Two halves of the cluster change the configuration.
      right:
        de: Quorum
        en: Quorum
      why:
        de: Nur eine Seite kann mehr als die Hälfte der Stimmen haben.
        en: Only one side can have more than half of the votes.
    - left:
        de: Ein isolierter Node lässt seine VM weiterlaufen.
        en: An isolated node keeps its VM running.
      right:
        de: Fencing
        en: Fencing
      why:
        de: Der Watchdog stoppt ihn, bevor die VM woanders startet.
        en: The watchdog stops it before the VM starts elsewhere.
    - left:
        de: Dem anderen Node fehlt beim Failover die Disk.
        en: The other node has no disk to fail over to.
      right:
        de: Replikation
        en: Replication
      why:
        de: Sie hält dort eine Kopie bereit, die wenige Minuten alt ist.
        en: It keeps a copy there that is only a few minutes old.
    - left:
        de: Eine Disk liefert unbemerkt falsche Daten.
        en: A disk returns wrong data unnoticed.
      right:
        de: Prüfsummen
        en: Checksums
      why:
        de: Jeder gelesene Block wird mit seinem erwarteten Inhalt verglichen.
        en: Every block that is read is compared with its expected content.
    - left:
        de: Gestern wurde die falsche Tabelle gelöscht.
        en: The wrong table was dropped yesterday.
      right:
        de: Backup
        en: Backup
      why:
        de: Nur ein älterer Stand enthält die gelöschten Daten noch.
        en: Only an earlier state still contains the deleted data.
  why:
    de: Jede Schutzmaßnahme deckt ein Risiko ab, und keine ersetzt eine andere.
    en: Each safeguard covers one risk, and none can replace another.

- id: M11-Q3
  revision: 4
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
    - de: Den Replikationsjob deaktivieren und HA die VM ignorieren lassen
      en: Disable the replication job, and have HA ignore the VM
      why:
        de: Ein Lauf oder ein Failback würde die alte Disk überschreiben, sobald PMX1 online ist.
        en: A run or a failback would overwrite the old disk as soon as PMX1 is online.
    - de: PMX1 einschalten
      en: Power on PMX1
      why:
        de: Erst jetzt kann der Node gefahrlos in den Cluster zurückkehren.
        en: Only now can the node safely rejoin the cluster.
    - de: Die alte Disk umbenennen
      en: Rename the old disk
      why:
        de: Nur auf ihr liegen noch die nicht replizierten Daten.
        en: It is the only place that still has the unreplicated data.
    - de: Den Job wieder aktivieren und laufen lassen
      en: Enable the job again and let it run
      why:
        de: Die Replikation rührt die umbenannte Disk nicht an und sendet ein neues Replikat.
        en: Replication leaves the renamed disk alone and sends a new replica.
    - de: Die VM zurückmigrieren und wieder an HA übergeben
      en: Migrate the VM back, and hand it back to HA
      why:
        de: Mit einem frischen Replikat müssen nur die letzten Änderungen umziehen.
        en: With a fresh replica, only the latest changes have to move.
  why:
    de: Schützen Sie die alte Disk zuerst, benennen Sie sie dann um, und kehren Sie erst danach zum Normalbetrieb zurück.
    en: Protect the old disk first, then rename it, and only then return to normal operation.

- id: M11-Q4
  revision: 2
  type: numeric
  level: apply
  topics: [downtime-budget]
  template: yearly-hours
  lesson: L2.2
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#vom-prozentwert-zur-ausfallzeit'
    en: '#from-percentage-to-downtime'
  question:
    de: Ein Anbieter sagt {goal} % Verfügbarkeit im Jahr zu, einen Wert zwischen den üblichen Klassen. Wie viele Stunden Ausfallzeit sind das?
    en: A provider promises {goal} % availability over a year, a value between the usual classes. How many hours of downtime is that?
  answer: { value: '{answer}', unit: h, tolerance: 0.1 }
  why:
    de: 'Der Dienst darf für den Anteil {share} des Jahres ausfallen: {share} · 8.760 h ≈ {answer} h.'
    en: 'The service may be down for {share} of the year: {share} · 8,760 h ≈ {answer} h.'
  errors:
    - value: '{slip}'
      why:
        de: Teilen Sie den Abstand zu 100 % erst durch 100, bevor Sie multiplizieren.
        en: Divide the percentage of downtime by 100 before you multiply.

- id: M11-Q5
  revision: 2
  type: multiple
  level: remember
  topics: [changed-since-2022]
  lesson: L9.1
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#die-version-der-quelle-mit-ihrer-vergleichen'
    en: '#compare-the-sources-version-with-yours'
  question:
    de: Sie überarbeiten ein Betriebshandbuch von 2022 für Proxmox VE 9. Welche Sätze müssen Sie ändern?
    en: You are updating an operations manual from 2022 for Proxmox VE 9. Which statements do you have to change?
  options:
    - de: „Einem RAIDZ lässt sich keine Disk hinzufügen.“
      en: “You cannot add a disk to a RAIDZ.”
      right: true
      why:
        de: Seit OpenZFS 2.3 erweitert `zpool attach` ein RAIDZ um einzelne Disks.
        en: Since OpenZFS 2.3, `zpool attach` expands a RAIDZ one disk at a time.
    - de: „Bevorzugte Nodes legen Sie in HA-Gruppen fest.“
      en: “Set preferred nodes in HA groups.”
      right: true
      why:
        de: Seit Version 9 ersetzen HA-Regeln die Gruppen.
        en: HA rules have replaced groups since version 9.
    - de: „Ein Failover mit Replikation kann Daten kosten.“
      en: “A failover with replication can lose data.”
      why:
        de: Die Replikation ist weiterhin asynchron, der Satz bleibt also richtig.
        en: Replication is still asynchronous, so the statement remains true.
    - de: „Ein RAIDZ lässt sich nicht aus dem Pool entfernen.“
      en: “You cannot remove a RAIDZ from a pool.”
      why:
        de: Entfernen lassen sich weiterhin nur Mirrors und einzelne Disks.
        en: It is still only mirrors and single disks that can be removed.
    - de: „Zwei Nodes brauchen für HA eine dritte Stimme.“
      en: “Two nodes need a third vote for HA.”
      why:
        de: An der Mehrheitsregel hat sich seit 2022 nichts geändert.
        en: The majority rule has not changed since 2022.

- id: M11-Q6
  revision: 3
  type: single
  level: understand
  lesson: L11.1
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#ausfallzeit-und-datenverlust-im-failover-test-messen'
    en: '#measure-downtime-and-data-loss-in-a-failover-test'
  question:
    de: Für ein Audit brauchen Sie Ausfallzeit und Datenverlust eines Failovers. Welcher Test liefert beide Werte?
    en: For an audit, you need the downtime and the data loss of a failover. Which test gives you both figures?
  options:
    - de: Sie schalten den Node der VM stromlos.
      en: Pull the plug on the VM’s node.
      right: true
      why:
        de: Nur ein echter Ausfall prüft Quorum, Fencing, Replikat und Anwendung zusammen.
        en: Only a real failure tests quorum, fencing, the replica and the application together.
    - de: Sie schalten das QDevice stromlos.
      en: Pull the plug on the QDevice.
      why:
        de: Die beiden Nodes behalten das Quorum, ein Failover findet also nicht statt.
        en: The two nodes keep quorum, so no failover takes place.
    - de: Sie versetzen den Node der VM in den Wartungsmodus.
      en: Put the VM’s node into maintenance mode.
      why:
        de: Das ist eine Live-Migration, die kein Fencing braucht und keine Daten verliert.
        en: That is a live migration, which needs no fencing and loses no data.
    - de: Sie ziehen eines der beiden Corosync-Kabel.
      en: Pull one of the two Corosync cables.
      why:
        de: Corosync wechselt zum anderen Link, und die VM merkt nichts.
        en: Corosync switches to the other link, and the VM notices nothing.

- id: M11-Q8
  revision: 2
  type: single
  level: understand
  lesson: L11.1
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#fünf-risiken-fünf-schutzmaßnahmen'
    en: '#five-risks-five-safeguards'
  question:
    de: Nach dem Umzug auf Ceph mit drei Kopien will Ihr Chef den Backup-Server abschaffen. Was antworten Sie?
    en: After the move to Ceph with three copies, your manager wants to retire the backup server. What do you say?
  options:
    - de: Nein, ein Löschen trifft jede Kopie.
      en: No, a deletion hits every copy.
      right: true
      why:
        de: Ceph schützt vor Defekten, hält aber keinen älteren Stand außerhalb des Clusters.
        en: Ceph protects against hardware faults, but keeps no earlier state outside the cluster.
    - de: Ja, drei Kopien sind mehr als ein Backup.
      en: Yes, three copies beat one backup.
      why:
        de: Alle drei zeigen denselben Stand, auch nach einem Angriff mit Ransomware.
        en: All three hold the same state, even after a ransomware attack.
    - de: Ja, sobald ein vierter Node dazukommt.
      en: Yes, once we have added a fourth node.
      why:
        de: Ein vierter Node hilft nach Defekten, aber nicht gegen Bedienfehler.
        en: A fourth node helps after hardware faults, but not against mistakes.
    - de: Nein, ein Failover braucht das Backup zum Starten.
      en: No, a failover restores from the backup.
      why:
        de: HA startet die VM von ihrer Disk in Ceph und benutzt kein Backup.
        en: HA starts the VM from its disk in Ceph and never uses a backup.

- id: M11-Q10
  revision: 2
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
        de: '`LastSync` nennt für jeden Job dieses Nodes den letzten erfolgreichen Lauf.'
        en: '`LastSync` shows the last successful run of each job on that node.'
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
  why:
    de: Keine Anzeige deckt alles ab. Prüfen Sie Stimmen, Replikate, HA und Disks einzeln.
    en: No single display covers everything, so check votes, replicas, HA and disks separately.

- id: M11-Q11
  type: multiple
  level: analyse
  lesson: L11.1
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#fünf-risiken-fünf-schutzmaßnahmen'
    en: '#five-risks-five-safeguards'
  question:
    de: Alle Gäste in Ihrem Cluster aus zwei Nodes mit QDevice laufen auf PMX1. Welche Befunde würden verhindern, dass eine VM nach dem Ausfall von PMX1 von selbst auf PMX2 startet?
    en: In your two-node cluster with a QDevice, all guests run on PMX1. Which findings would stop a VM from restarting on PMX2 by itself if PMX1 failed?
  options:
    - de: Das QDevice ist seit Tagen nicht erreichbar.
      en: The QDevice has been unreachable for days.
      right: true
      why:
        de: PMX2 hätte nur eine von drei Stimmen und dürfte nichts starten.
        en: PMX2 would have only one of three votes and could not start anything.
    - de: Die VM ist repliziert, aber keine HA-Ressource.
      en: The VM is replicated, but is not an HA resource.
      right: true
      why:
        de: Der HA-Manager kümmert sich nur um eingetragene Ressourcen.
        en: The HA manager looks only after the resources that you have added.
    - de: Der letzte erfolgreiche Lauf ist einen Tag alt.
      en: The last successful replication was a day ago.
      why:
        de: Die VM startet trotzdem, allerdings mit den Daten von gestern.
        en: The VM starts all the same, but with yesterday’s data.
    - de: Einer von zwei Corosync-Links ist getrennt.
      en: One of two Corosync links is disconnected.
      why:
        de: PMX2 erreicht das QDevice unabhängig von diesem Link.
        en: PMX2 reaches the QDevice regardless of that link.
    - de: PMX1 ist gerade der HA-Master.
      en: PMX1 is currently the HA master.
      why:
        de: PMX2 übernimmt die Rolle, der Failover dauert nur etwa eine Minute länger.
        en: PMX2 takes over the role, and the failover just takes about a minute longer.

- id: M11-Q12
  type: single
  level: understand
  topics: [changed-since-2022]
  lesson: L5.4
  source:
    title: 'Proxmox VE: ZFS on Linux'
    url: https://pve.proxmox.com/wiki/ZFS_on_Linux
  read:
    de: '#zfs-nutzt-ram-als-lesecache-der-arc'
    en: '#zfs-uses-ram-as-a-read-cache-the-arc'
  question:
    de: Sie haben einen Node mit ZFS von Proxmox VE 7 bis auf Version 9 aktualisiert und nie eine ZFS-Einstellung geändert. Wie groß darf der ARC jetzt werden?
    en: You have upgraded a ZFS node from Proxmox VE 7 all the way to version 9, and never changed a ZFS setting. How large can the ARC grow now?
  options:
    - de: Fast so groß wie der ganze RAM
      en: To almost all of the RAM
      right: true
      why:
        de: Ein aktualisierter Node hat kein Limit, und unter Proxmox VE 9 darf der ARC dann fast den ganzen RAM belegen.
        en: An upgraded node has no limit, and under Proxmox VE 9 the ARC may then take nearly all of the RAM.
    - de: 10 % des RAM, höchstens 16 GiB
      en: To 10 % of the RAM, at most 16 GiB
      why:
        de: Dieses Limit setzt nur der Installer, ein Upgrade trägt es nicht nach.
        en: Only the installer sets this limit, and an upgrade does not add it.
    - de: Halb so groß wie der RAM
      en: To half of the RAM
      why:
        de: Unter Proxmox VE 9 macht ein ARC ohne Limit nicht bei der Hälfte halt.
        en: Under Proxmox VE 9, an ARC without a limit does not stop at half.
    - de: 1 GiB je TiB im Pool
      en: To 1 GiB per TiB
      why:
        de: Das ist nur eine Behauptung aus Foren. Das Limit hängt nicht von der Größe des Pools ab.
        en: That is only a claim from forums. The limit does not depend on the size of the pool.

- id: M11-Q13
  type: single
  level: analyse
  lesson: L11.1
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#ausfallzeit-und-datenverlust-im-failover-test-messen'
    en: '#measure-downtime-and-data-loss-in-a-failover-test'
  question:
    de: Nach einem Failover-Test springt die Heartbeat-Datei von 14:02 auf 14:11. Niemand hat notiert, wann der Stecker gezogen wurde. Was sagen Ihnen diese neun Minuten?
    en: After a failover test, the heartbeat file jumps from 14:02 to 14:11. Nobody noted when the plug was pulled. What do these nine minutes tell you?
  options:
    - de: Datenverlust plus Ausfallzeit
      en: The data loss plus the downtime
      right: true
      why:
        de: Die Lücke reicht von der letzten Replikation bis zum Neustart. Erst der Zeitpunkt des Ausfalls teilt sie auf.
        en: The gap runs from the last replication to the restart. Only the time of the failure divides it into the two.
    - de: Die Ausfallzeit der VM
      en: The downtime of the VM
      why:
        de: Die Lücke enthält auch Zeilen, die geschrieben, aber nie repliziert wurden.
        en: The gap also includes lines that were written, but never replicated.
    - de: Den Datenverlust durch den Absturz
      en: The data that the crash has cost
      why:
        de: Nach dem Ausfall hat die VM nichts geschrieben. Dieser Teil der Lücke ist Ausfallzeit.
        en: The VM wrote nothing after the failure, so that part of the gap is downtime.
    - de: Das Intervall des Replikationsjobs
      en: The interval of the replication job
      why:
        de: Die Lücke hängt davon ab, wann der Node ausfiel und wie lange der Failover dauerte.
        en: The gap depends on when the node failed and how long the failover took.
