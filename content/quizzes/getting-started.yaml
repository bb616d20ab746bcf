- id: M0-Q1
  revision: 2
  type: single
  level: remember
  lesson: L0.1
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#eine-grenze-für-jede-rto-und-rpo'
    en: '#set-a-limit-for-each-rto-and-rpo'
  question:
    de: Ihr Hoster sagt für einen Mailserver 99,9 % Verfügbarkeit zu. Was hat er damit versprochen?
    en: Your hosting provider promises 99.9 % availability for a mail server. What exactly has it promised?
  options:
    - de: 99,9 % der Zeit ist der Dienst nutzbar.
      en: 99.9 % of the time, the service is usable.
      right: true
      why:
        de: Verfügbarkeit ist die nutzbare Zeit geteilt durch die gesamte Zeit.
        en: Availability is the time the service is usable divided by the total time.
    - de: 99,9 % der Mails überstehen einen Ausfall.
      en: 99.9 % of the mail survives a failure.
      why:
        de: Das wäre eine Aussage über Datenverlust, und den erfasst die Verfügbarkeit nicht.
        en: That would be a promise about data loss, which availability does not measure.
    - de: 99,9 % der Server laufen ein Jahr ohne Ausfall.
      en: 99.9 % of its servers run a year without failing.
      why:
        de: Die Verfügbarkeit begrenzt die gesamte Ausfallzeit und nicht die Zahl der Ausfälle.
        en: Availability limits the total downtime, and not the number of failures.
    - de: 99,9 % der Mails kommen sofort an.
      en: 99.9 % of messages are delivered at once.
      why:
        de: Das ist Leistung. Auch ein langsamer Dienst zählt als verfügbar, solange er nutzbar ist.
        en: That is performance. A slow service still counts as available as long as it is usable.

- id: M0-Q2
  revision: 2
  type: single
  level: understand
  lesson: L0.1
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#was-ein-failover-braucht'
    en: '#what-a-failover-needs'
  question:
    de: Sie haben zwei Server zu einem Cluster verbunden und sonst nichts eingerichtet. Was haben Sie dadurch gewonnen?
    en: You have joined two servers into a cluster and configured nothing else. What have you gained?
  options:
    - de: Sie verwalten beide Nodes gemeinsam.
      en: You can manage both nodes together.
      right: true
      why:
        de: Der Cluster teilt die Konfiguration. Für einen Failover müssen Sie noch eine dritte Stimme, die Replikation und HA einrichten.
        en: The cluster shares its configuration. For a failover, you still have to add a third vote and replication, and turn on HA.
    - de: Gäste starten nach einem Ausfall auf dem anderen Node.
      en: Guests restart on the other node after a failure.
      why:
        de: Dafür braucht es HA und das Quorum, und ein Node von zweien hat kein Quorum.
        en: That takes HA and quorum, and one node out of two has no quorum.
    - de: Die Disks der Gäste liegen auf beiden Nodes.
      en: The guests’ disks are stored on both nodes.
      why:
        de: Der Cluster kopiert nur Konfiguration. Für Disks brauchen Sie Replikation oder gemeinsamen Storage.
        en: The cluster copies only configuration. Disks need replication or shared storage.
    - de: Eine VM kann den RAM beider Nodes nutzen.
      en: One VM can use the RAM of both nodes.
      why:
        de: Eine VM läuft immer auf genau einem Node und nutzt nur dessen Hardware.
        en: A VM always runs on exactly one node and uses only that node’s hardware.

- id: M0-Q3
  revision: 3
  type: single
  level: apply
  lesson: L0.1
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#wogegen-ein-failover-nicht-hilft'
    en: '#what-a-failover-does-not-cover'
  question:
    de: Eine VM wird alle fünf Minuten repliziert und um 2:00 Uhr gesichert. Um 14:00 Uhr verschlüsselt Ransomware ihre Dateien, um 15:00 Uhr bemerken Sie es. Zu welchem jüngsten unbeschädigten Stand können Sie zurückkehren?
    en: A VM is replicated every five minutes and backed up at 02:00. Ransomware encrypts its files at 14:00, and you notice at 15:00. What is the most recent undamaged state that you can go back to?
  options:
    - de: Zum Stand von 2:00 Uhr
      en: The state at 02:00
      right: true
      why:
        de: Die Replikation hat den Schaden auf den anderen Node kopiert, also bleibt nur das Backup.
        en: Replication has copied the damage to the other node, so only the backup is left.
    - de: Zum Stand von 13:55 Uhr
      en: The state at 13:55
      why:
        de: Diesen Stand hatte das Replikat nur, bis der nächste Lauf ihn ersetzt hat.
        en: The replica held this state only until the next run replaced it.
    - de: Zum Stand kurz vor 14:00 Uhr
      en: The state just before 14:00
      why:
        de: Weder die Disk noch ihr Replikat bewahrt den Stand vor einer Änderung auf.
        en: Neither the disk nor its replica keeps the state from before a change.
    - de: Zum Stand von 14:55 Uhr
      en: The state at 14:55
      why:
        de: Diesen Stand hat das Replikat zwar, doch die Dateien darin sind schon verschlüsselt.
        en: The replica does have this state, but the files in it are already encrypted.

- id: M0-Q4
  revision: 2
  type: single
  level: remember
  topics: [rto-rpo]
  lesson: L0.1
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#eine-grenze-für-jede-rto-und-rpo'
    en: '#set-a-limit-for-each-rto-and-rpo'
  question:
    de: Die Buchhaltung verlangt für ihr System eine RPO von 20 Minuten. Was müssen Sie sicherstellen?
    en: The accounts department requires an RPO of 20 minutes for its system. What do you have to ensure?
  options:
    - de: Nach einem Ausfall fehlen höchstens 20 Minuten an Daten.
      en: At most 20 minutes of data are lost in a failure.
      right: true
      why:
        de: Die Recovery Point Objective begrenzt den Datenverlust und wird als Zeitspanne angegeben.
        en: The recovery point objective limits data loss and is expressed as a span of time.
    - de: Das System läuft nach spätestens 20 Minuten wieder.
      en: The system is running again within 20 minutes.
      why:
        de: Das wäre die Recovery Time Objective (RTO), die Grenze für die Ausfallzeit.
        en: That would be the recovery time objective (RTO), which limits downtime.
    - de: Alle 20 Minuten beginnt eine Sicherung.
      en: A backup starts every 20 minutes.
      why:
        de: 'Das genügt nicht: Bis eine Sicherung fertig ist, ist die vorige älter als 20 Minuten.'
        en: 'That is not enough: until a backup finishes, the previous one is more than 20 minutes old.'
    - de: Wartungen dauern höchstens 20 Minuten.
      en: Maintenance takes at most 20 minutes.
      why:
        de: Wartungsfenster gehören zur Verfügbarkeit. Die RPO betrifft nur die Daten.
        en: Maintenance windows are a matter of availability. The RPO is only about data.

- id: M0-Q5
  revision: 2
  type: single
  level: understand
  lesson: L0.1
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#wogegen-ein-failover-nicht-hilft'
    en: '#what-a-failover-does-not-cover'
  question:
    de: Ein Node verliert den Strom, und HA startet seine VM auf einem anderen Node. Was geht dabei in jedem Fall verloren?
    en: A node loses power, and HA starts its VM on another node. What is always lost in the process?
  options:
    - de: Der Inhalt ihres RAM
      en: Its RAM contents
      right: true
      why:
        de: Ein Failover ist ein Neustart. Der Arbeitsspeicher lag nur auf dem ausgefallenen Node.
        en: A failover is a restart, and the memory existed only on the failed node.
    - de: Die MAC-Adresse der Netzwerkkarte
      en: The MAC address of its network card
      why:
        de: Die MAC-Adresse steht in der Konfiguration, und die liegt auf jedem Node.
        en: The MAC address is part of the configuration, which every node has.
    - de: Der Inhalt der virtuellen Disk
      en: The contents of its disk
      why:
        de: Die Disk liegt repliziert oder auf gemeinsamem Storage bereit, sonst könnte die VM nicht starten.
        en: The disk is replicated or on shared storage. Otherwise the VM could not start at all.
    - de: Nichts, die VM läuft einfach weiter
      en: Nothing, the VM just carries on
      why:
        de: Das gelingt nur bei einer Live-Migration, und dafür muss der alte Node noch laufen.
        en: That takes a live migration, which needs the old node to be running.

- id: M0-Q6
  revision: 3
  type: match
  level: understand
  topics: [rto-rpo]
  lesson: L0.1
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#eine-grenze-für-jede-rto-und-rpo'
    en: '#set-a-limit-for-each-rto-and-rpo'
  question:
    de: Ein Kunde nennt Ihnen vier Anforderungen. Welche Größe ist jeweils gemeint?
    en: A customer gives you four requirements. Which measure does each one describe?
  pairs:
    - left:
        de: „Nach einer Stunde müssen wir wieder arbeiten.“
        en: “We must be working again within an hour.”
      right:
        de: RTO
        en: RTO
      why:
        de: Der Satz begrenzt, wie lange ein einzelner Ausfall dauern darf.
        en: This limits how long a single outage may last.
    - left:
        de: „Mehr als zehn Minuten Arbeit geben wir nicht neu ein.“
        en: “We will not retype more than ten minutes of work.”
      right:
        de: RPO
        en: RPO
      why:
        de: Der Satz begrenzt den Datenverlust und drückt ihn als Zeit aus.
        en: This limits data loss and expresses it as time.
    - left:
        de: „Im Jahr sind insgesamt vier Stunden Stillstand erlaubt.“
        en: “We can accept four hours of downtime a year in total.”
      right:
        de: Verfügbarkeit
        en: Availability
      why:
        de: Die Summe aller Ausfälle in einem Zeitraum bestimmt die Verfügbarkeit.
        en: The sum of all outages in a period determines availability.
    - left:
        de: „Der Server darf im Mittel alle drei Jahre einmal ausfallen.“
        en: “On average, the server may break down once in three years.”
      right:
        de: MTBF
        en: MTBF
      why:
        de: Der Satz sagt, wie oft es zu einem Ausfall kommt, und nicht, wie lange er dauert.
        en: This says how often a failure happens, and not how long it lasts.
  why:
    de: Keine dieser Anforderungen ersetzt eine andere. Vereinbaren Sie deshalb jede einzeln.
    en: None of these requirements replaces another, so agree on each one separately.

- id: M0-Q7
  revision: 2
  type: numeric
  level: apply
  topics: [rto-rpo]
  template: outage-data-loss
  lesson: L0.1
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#ausfallzeit-und-datenverlust-sind-zwei-größen'
    en: '#downtime-and-data-loss-are-measured-separately'
  question:
    de: Das letzte Replikat einer VM zeigt den Stand von {copied} Uhr. Um {failed} Uhr fällt ihr Node aus, um {back} Uhr läuft sie auf dem anderen Node wieder. Wie viele Minuten an Daten fehlen?
    en: The latest replica of a VM shows its state at {copied}. Its node fails at {failed}, and the VM is running on the other node by {back}. How many minutes of data are missing?
  answer: { value: '{answer}', unit: min, tolerance: 0 }
  why:
    de: Es fehlt alles, was die VM zwischen {copied} Uhr und dem Ausfall um {failed} Uhr geschrieben hat.
    en: Everything that the VM wrote between {copied} and the failure at {failed} is missing.
  errors:
    - value: '{downtime}'
      why:
        de: Das ist die Ausfallzeit. Gefragt ist das Alter des Replikats beim Ausfall.
        en: That is the downtime. The data loss is the age of the replica when the node failed.
    - value: '{total}'
      why:
        de: Während des Ausfalls schreibt die VM nichts, diese Minuten zählen also nicht mit.
        en: The VM writes nothing during the outage, so those minutes do not count.

- id: M0-Q8
  revision: 2
  type: multiple
  level: understand
  lesson: L0.1
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#was-ein-failover-braucht'
    en: '#what-a-failover-needs'
  question:
    de: Eine VM soll nachts ohne Ihr Zutun auf einem anderen Node starten, wenn ihr Node ausfällt. Was ist dafür nötig?
    en: You want a VM to restart on another node at night, without your help, if its node fails. What does that require?
  options:
    - de: Die übrigen Nodes haben noch das Quorum.
      en: The remaining nodes still have quorum.
      right: true
      why:
        de: Nur eine Mehrheit darf entscheiden, wo ein Gast läuft.
        en: Only a majority may decide where a guest runs.
    - de: Fencing schließt einen doppelten Start aus.
      en: Fencing rules out a second running copy.
      right: true
      why:
        de: Der alte Node könnte noch laufen und nur vom Netz getrennt sein.
        en: The old node might still be running and only be cut off from the network.
    - de: Ein anderer Node hat die Daten der VM.
      en: Another node has the VM’s data.
      right: true
      why:
        de: Ohne Replikat oder gemeinsamen Storage fehlt der VM dort ihre Disk.
        en: Without a replica or shared storage, the VM has no disk there.
    - de: Eine Kopie der VM läuft ständig mit.
      en: A standby copy of the VM is always running.
      why:
        de: HA startet die VM erst nach dem Ausfall neu. Vorher läuft sie nur einmal.
        en: HA restarts the VM after the failure. Until then, only one copy runs.
    - de: Ein eigener Management-Server überwacht die Nodes.
      en: A separate management server monitors the nodes.
      why:
        de: Die Nodes überwachen einander selbst, ohne einen weiteren Server.
        en: The nodes monitor each other without any additional server.

- id: M0-Q9
  type: single
  level: apply
  topics: [rto-rpo]
  lesson: L0.1
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#eine-grenze-für-jede-rto-und-rpo'
    en: '#set-a-limit-for-each-rto-and-rpo'
  question:
    de: Vereinbart sind eine RTO von 10 Minuten und eine RPO von 5 Minuten. Nach einem Ausfall läuft der Dienst nach 4 Minuten wieder, und es fehlen die Daten von 8 Minuten. Welche Ziele haben Sie eingehalten?
    en: You have agreed an RTO of 10 minutes and an RPO of 5 minutes. After a failure, the service is back in 4 minutes and 8 minutes of data are missing. Which objectives did you meet?
  options:
    - de: Nur die RTO
      en: Only the RTO
      right: true
      why:
        de: 4 Minuten Ausfallzeit liegen unter der RTO, 8 Minuten Datenverlust über der RPO.
        en: Four minutes of downtime are within the RTO, but eight minutes of lost data exceed the RPO.
    - de: Nur die RPO
      en: Only the RPO
      why:
        de: Die RPO gilt für die 8 Minuten Datenverlust, nicht für die 4 Minuten Ausfallzeit.
        en: The RPO applies to the eight minutes of lost data, not to the four minutes of downtime.
    - de: Beide Ziele
      en: Both
      why:
        de: Die 8 Minuten müssen Sie mit der RPO vergleichen, nicht mit der RTO.
        en: You have to compare the eight minutes with the RPO, not with the RTO.
    - de: Keines
      en: Neither objective
      why:
        de: Ausfallzeit und Datenverlust werden nicht addiert. Jede Größe hat ihr eigenes Ziel.
        en: Downtime and data loss are not added together. Each has its own objective.

- id: M0-Q10
  type: single
  level: understand
  lesson: L0.1
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#wogegen-ein-failover-nicht-hilft'
    en: '#what-a-failover-does-not-cover'
  question:
    de: 'Ein Kollege will vor einem Firmware-Update einfach den Node hart ausschalten: „HA holt die VMs ja rüber.“ Was spricht dagegen?'
    en: Before a firmware update, a colleague wants to cut the node’s power because “HA will bring the VMs across”. What is wrong with that?
  options:
    - de: Die VMs stürzen ab und sind minutenlang nicht erreichbar.
      en: The VMs crash and are unreachable for minutes.
      right: true
      why:
        de: Ein Failover ist ein Neustart und dauert etwa vier Minuten. Eine Live-Migration vorher vermeidet den Absturz und die Wartezeit.
        en: A failover is a restart, and takes about four minutes. Migrating the VMs live beforehand avoids both the crash and the wait.
    - de: HA reagiert nur auf Defekte der Hardware.
      en: HA reacts only to hardware defects.
      why:
        de: HA sieht nur, dass der Node nicht mehr antwortet, und kennt den Grund nicht.
        en: HA sees only that the node has stopped responding. It does not know why.
    - de: Die VMs bekommen danach neue IP-Adressen.
      en: The VMs get new IP addresses afterwards.
      why:
        de: Die VMs behalten ihre Konfiguration und ihre Disk, also auch ihre Adressen.
        en: The VMs keep their configuration and their disks, and therefore their addresses.
    - de: Der Node muss dem Cluster danach neu beitreten.
      en: The node has to join the cluster again.
      why:
        de: Ein ausgeschalteter Node bleibt Mitglied und meldet sich nach dem Booten von selbst zurück.
        en: A powered-off node remains a member and reconnects by itself when it boots.

- id: M0-Q11
  type: order
  level: understand
  lesson: L0.1
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#was-ein-failover-braucht'
    en: '#what-a-failover-needs'
  question:
    de: Der Node einer HA-VM fällt aus. In welcher Reihenfolge arbeitet der Cluster?
    en: The node that runs an HA VM fails. In what order does the cluster respond?
  items:
    - de: Er bemerkt, dass der Node fehlt.
      en: It notices that the node is missing.
      why:
        de: Ohne Ausfallerkennung beginnt kein Failover von selbst.
        en: No failover can begin until the failure has been detected.
    - de: Er zählt, ob die übrigen Stimmen eine Mehrheit sind.
      en: It checks whether the remaining votes are a majority.
      why:
        de: Nur die Seite mit Quorum darf weitere Entscheidungen treffen.
        en: Only the side with quorum may take any further decision.
    - de: Er wartet, bis der alte Node sicher gestoppt ist.
      en: It waits until the old node has certainly stopped.
      why:
        de: Fencing verhindert, dass die VM danach zweimal läuft.
        en: Fencing prevents the VM from running twice afterwards.
    - de: Er startet die VM auf einem anderen Node.
      en: It starts the VM on another node.
      why:
        de: Der Start kommt zuletzt, weil er erst jetzt gefahrlos ist.
        en: The start comes last because only now is it safe.
  why:
    de: Jeder Schritt setzt den vorigen voraus. Fehlt einer, startet die VM nicht.
    en: Each step depends on the one before it. If one fails, the VM does not start.

- id: M0-Q12
  type: single
  level: analyse
  lesson: L0.1
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#was-ein-failover-braucht'
    en: '#what-a-failover-needs'
  question:
    de: Zwei Nodes mit QDevice haben je 128 GiB RAM, und auf jedem belegen replizierte HA-Gäste 100 GiB. Woran scheitert ein vollständiger Failover?
    en: Two nodes with a QDevice each have 128 GiB of RAM, and replicated HA guests use 100 GiB on each. What prevents a complete failover?
  options:
    - de: Dem übrigen Node fehlt Arbeitsspeicher.
      en: The remaining node is short of memory.
      right: true
      why:
        de: Er müsste Gäste mit 200 GiB tragen und hat nur 128 GiB.
        en: It would have to run 200 GiB of guests and has only 128 GiB.
    - de: Dem übrigen Node fehlt das Quorum.
      en: The remaining node has no quorum.
      why:
        de: Mit dem QDevice hat er zwei von drei Stimmen, also Quorum.
        en: With the QDevice it has two of the three votes, which is a majority.
    - de: Dem übrigen Node fehlen die Disks der Gäste.
      en: The remaining node lacks the guests’ disks.
      why:
        de: Die Gäste sind repliziert, ihre Disks liegen also auf beiden Nodes.
        en: The guests are replicated, so their disks exist on both nodes.
    - de: Das QDevice hat zu wenig Arbeitsspeicher.
      en: The QDevice is short of memory.
      why:
        de: Das QDevice gibt nur eine Stimme ab und führt keine Gäste aus.
        en: The QDevice only casts a vote and never runs any guests.

- id: M0-Q13
  type: multiple
  level: understand
  lesson: L0.1
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#wogegen-ein-failover-nicht-hilft'
    en: '#what-a-failover-does-not-cover'
  question:
    de: Ihr Cluster hat Quorum, Replikation und HA. Gegen welche Ereignisse hilft der Failover?
    en: Your cluster has quorum, replication and HA. Which of these events does failover help with?
  options:
    - de: Das Mainboard eines Nodes fällt aus.
      en: A node’s motherboard fails.
      right: true
      why:
        de: Der andere Node hat die Daten und startet die Gäste neu.
        en: The other node has the data and restarts the guests.
    - de: Ein Admin löscht eine Tabelle in der Datenbank.
      en: An admin drops a table in the database.
      why:
        de: Die Replikation überträgt das Löschen beim nächsten Lauf auf den anderen Node.
        en: Replication copies the deletion to the other node with its next run.
    - de: Ein Update macht die Anwendung in der VM unbrauchbar.
      en: An update breaks the application in the VM.
      why:
        de: Der Fehler liegt auf der Disk der VM und zieht mit ihr um.
        en: The fault is on the VM’s disk and moves with it.
    - de: Im ganzen Serverraum fällt der Strom aus.
      en: The whole server room loses power.
      why:
        de: Dann fallen beide Nodes zugleich aus, und keiner kann übernehmen.
        en: Both nodes fail at the same time, so neither can take over.
