- id: M8-Q1
  revision: 2
  type: order
  level: apply
  lesson: L8.2
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#mit-einer-live-migration-testen'
    en: '#test-it-with-a-live-migration'
  question:
    de: Sie bauen einen Cluster aus zwei Nodes auf, deren ZFS-Pools schon bereitstehen. In welcher Reihenfolge gehen Sie vor?
    en: You are building a two-node cluster, and both nodes already have their ZFS pools. In what order do you proceed?
  items:
    - de: Cluster anlegen (`pvecm create`)
      en: Create the cluster (`pvecm create`)
      why:
        de: Ohne Cluster gibt es nichts, dem ein Node beitreten könnte.
        en: Without a cluster, there is nothing for a node to join.
    - de: Zweiten Node aufnehmen (`pvecm add`)
      en: Join the second node (`pvecm add`)
      why:
        de: Der Beitritt geht vom neuen Node aus und braucht einen laufenden Cluster.
        en: The new node starts the join and needs a running cluster to connect to.
    - de: QDevice und Replikation der VM einrichten
      en: Set up the QDevice and the VM’s replication
      why:
        de: Beides setzt voraus, dass der zweite Node schon Mitglied ist.
        en: Both require the second node to be a member already.
    - de: Die VM unter HA stellen (`ha-manager add`)
      en: Put the VM under HA (`ha-manager add`)
      why:
        de: HA braucht sowohl die dritte Stimme als auch das Replikat.
        en: HA needs both the third vote and the replica.
    - de: Den Failover mit gezogenem Stecker testen
      en: Test the failover by pulling the plug
      why:
        de: Erst mit HA startet die VM von selbst auf dem anderen Node.
        en: Only with HA does the VM restart on the other node by itself.
  why:
    de: Bauen Sie erst den Cluster fertig, kopieren Sie dann die Daten, und schalten Sie HA erst danach ein.
    en: Complete the cluster first, then copy the data, and only then enable HA.

- id: M8-Q2
  revision: 2
  type: single
  level: remember
  lesson: L8.1
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#den-zweiten-node-hinzufügen'
    en: '#add-the-second-node'
  question:
    de: Der Cluster läuft auf PMX1 (192.0.2.11), und PMX2 (192.0.2.12) soll beitreten. Welchen Befehl führen Sie wo aus?
    en: The cluster is running on PMX1 (192.0.2.11), and PMX2 (192.0.2.12) is to join. Which command do you run, and where?
  options:
    - de: '`pvecm add 192.0.2.11` auf PMX2'
      en: '`pvecm add 192.0.2.11` on PMX2'
      right: true
      why:
        de: Sie führen den Befehl auf dem neuen Node aus und nennen die Adresse eines Mitglieds.
        en: You run the command on the new node and give it the address of an existing member.
    - de: '`pvecm add 192.0.2.12` auf PMX1'
      en: '`pvecm add 192.0.2.12` on PMX1'
      why:
        de: Damit würde PMX1 versuchen, einem Cluster auf PMX2 beizutreten.
        en: That would make PMX1 try to join a cluster on PMX2.
    - de: '`pvecm create` mit demselben Namen auf PMX2'
      en: '`pvecm create` with the same name on PMX2'
      why:
        de: So entsteht ein zweiter Cluster, der nur gleich heißt.
        en: That creates a second cluster that merely has the same name.
    - de: '`pvecm expected 2` auf PMX1'
      en: '`pvecm expected 2` on PMX1'
      why:
        de: Das ändert nur die erwarteten Stimmen und nimmt keinen Node auf.
        en: That only changes the expected votes and does not add a node.

- id: M8-Q3
  revision: 2
  type: single
  level: understand
  lesson: L8.1
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#den-zweiten-node-hinzufügen'
    en: '#add-the-second-node'
  question:
    de: '`pvecm add` bricht ab, weil auf dem neuen Node schon eine VM liegt. Warum lässt Proxmox VE das nicht zu?'
    en: '`pvecm add` aborts because the new node already has a VM. Why does Proxmox VE not allow this?'
  options:
    - de: Der Beitritt ersetzt `/etc/pve` auf diesem Node ganz.
      en: Joining replaces all of `/etc/pve` on that node.
      right: true
      why:
        de: Dort stehen die Einstellungen der VM, und sie gingen verloren.
        en: The VM’s settings are stored there, and would be wiped out.
    - de: Der Beitritt formatiert die Storages dieses Nodes.
      en: Joining formats the storages on that node.
      why:
        de: Disks und Pools bleiben beim Beitritt unberührt.
        en: Disks and pools are left untouched when a node joins.
    - de: Der Beitritt startet diesen Node neu.
      en: Joining reboots that node.
      why:
        de: Es starten nur Dienste neu, und auch eine gestoppte VM verhindert den Beitritt.
        en: Only services restart, and even a stopped VM prevents the join.
    - de: Die VM müsste zuerst repliziert werden.
      en: The VM would have to be replicated first.
      why:
        de: Replikation gibt es erst innerhalb eines Clusters, und sie ist optional.
        en: Replication exists only within a cluster, and it is optional.

- id: M8-Q5
  revision: 2
  type: read-output
  level: analyse
  template: fence-status
  lesson: L7.4
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#einen-failover-im-log-lesen'
    en: '#reading-a-failover-in-the-log'
  question:
    de: PMX2 antwortet seit anderthalb Minuten nicht. Was wissen Sie nach dieser Ausgabe über `vm:{id}`?
    en: PMX2 has not responded for a minute and a half. What does this output tell you about `vm:{id}`?
  output: '{output}'
  options:
    - de: HA wartet noch mit der Übernahme.
      en: HA is still waiting to take it over.
      right: true
      why:
        de: '`fence` bleibt stehen, bis der Master den Lock von PMX2 erhält. Starten Sie die VM nicht von Hand.'
        en: The state stays `fence` until the master acquires the lock of PMX2. Do not start the VM by hand.
    - de: Sie ist auf PMX2 gestoppt und bootet gerade auf PMX1.
      en: It has stopped on PMX2 and is booting on PMX1.
      why:
        de: Dann stünde in der Zeile PMX1. In `fence` könnte die VM noch auf PMX2 laufen.
        en: The line would then name PMX1. In `fence`, the VM may still be running on PMX2.
    - de: Sie wird gerade live von PMX2 auf PMX1 migriert.
      en: It is being live-migrated from PMX2 to PMX1 right now.
      why:
        de: Von einem unerreichbaren Node ist keine Migration möglich.
        en: No migration is possible from a node that cannot be reached.
    - de: HA hat aufgegeben und wartet auf einen Admin.
      en: HA has given up and is waiting for an admin.
      why:
        de: Dieser Zustand hieße `error`. Aus `fence` geht es von selbst weiter.
        en: That state would be `error`. From `fence`, HA continues by itself.

- id: M8-Q6
  revision: 2
  type: numeric
  level: apply
  template: heartbeat
  lesson: L11.1
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#ausfallzeit-und-datenverlust-im-failover-test-messen'
    en: '#measure-downtime-and-data-loss-in-a-failover-test'
  question:
    de: Eine VM schreibt jede Sekunde eine Zeile. Ihr Node fällt bei Sekunde {failed} aus. Nach dem Failover springt die Datei von Sekunde {replica} auf {back}. Wie viele Sekunden betrug die Ausfallzeit?
    en: A VM writes one line every second. Its node fails at second {failed}. After the failover, the file jumps from second {replica} to {back}. How many seconds of downtime were there?
  answer:
    value: '{downtime}'
    unit: s
    tolerance: 1
  why:
    de: 'Die Ausfallzeit reicht vom Ausfall bis zur ersten neuen Zeile: {back} − {failed} = {downtime} s.'
    en: 'The downtime runs from the failure to the first new line: {back} − {failed} = {downtime} s.'
  errors:
    - value: '{gap}'
      why:
        de: Die Lücke enthält auch Zeilen, die geschrieben, aber nie repliziert wurden.
        en: The gap also includes lines that were written but never replicated.
    - value: '{loss}'
      why:
        de: Das ist der Datenverlust vor dem Ausfall, nicht die Zeit danach.
        en: That is the data lost before the failure, not the time after it.

- id: M8-Q7
  revision: 2
  type: numeric
  level: apply
  template: heartbeat
  lesson: L11.1
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#ausfallzeit-und-datenverlust-im-failover-test-messen'
    en: '#measure-downtime-and-data-loss-in-a-failover-test'
  question:
    de: Bei einem Failover-Test ziehen Sie in Sekunde {failed} den Stecker. Danach springt die Heartbeat-Datei der VM von Sekunde {replica} auf {back}. Wie viele Sekunden an Daten sind verloren?
    en: In a failover test, you pull the plug at second {failed}. Afterwards, the VM’s heartbeat file jumps from second {replica} to {back}. How many seconds of data were lost?
  answer:
    value: '{loss}'
    unit: s
    tolerance: 1
  why:
    de: 'Verloren ist, was zwischen dem Stand des Replikats und dem Ausfall geschrieben wurde: {failed} − {replica} = {loss} s.'
    en: 'What is lost is everything written between the replica’s state and the failure: {failed} − {replica} = {loss} s.'
  errors:
    - value: '{gap}'
      why:
        de: Nach dem Ausfall hat die VM nichts geschrieben. Dieser Teil der Lücke ist Ausfallzeit.
        en: The VM wrote nothing after the failure, so that part of the gap is downtime.
    - value: '{downtime}'
      why:
        de: Das ist die Ausfallzeit. Der Datenverlust liegt vor dem Ausfall.
        en: That is the downtime. The data loss lies before the failure.

- id: M8-Q8
  revision: 2
  type: single
  level: apply
  topics: [changed-since-2022]
  lesson: L7.5
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#einen-bevorzugten-node-wählen'
    en: '#choose-a-preferred-node'
  question:
    de: Eine HA-Regel bevorzugt PMX1. Nach einem Failover soll `vm:100` vorerst auf PMX2 bleiben, auch wenn PMX1 zurückkehrt. Was stellen Sie unter Proxmox VE 9 ein?
    en: An HA rule prefers PMX1. After a failover, you want `vm:100` to stay on PMX2 for now, even when PMX1 returns. What do you set on Proxmox VE 9?
  options:
    - de: Failback aus, in der HA-Ressource
      en: Failback off, in the HA resource
      right: true
      why:
        de: Damit bleibt der Gast, wo er ist, auch wenn ein bevorzugter Node wieder online geht.
        en: The guest then stays where it is, even when a preferred node comes back online.
    - de: Failback aus, in der HA-Gruppe
      en: Failback off, in the HA group
      why:
        de: So ging es bis Version 8. Seit Version 9 ersetzen Regeln die Gruppen.
        en: That worked up to version 8. Rules have replaced groups since version 9.
    - de: Autostart aus, in der VM
      en: Start at boot off, in the VM
      why:
        de: Diese Option steuert den Start beim Booten und wird für HA-Gäste ignoriert.
        en: This option controls starting at boot and is ignored for HA guests.
    - de: Status `stopped`, in der HA-Ressource
      en: State `stopped`, in the HA resource
      why:
        de: Das fährt die VM herunter, statt sie auf PMX2 weiterlaufen zu lassen.
        en: That shuts the VM down instead of keeping it running on PMX2.

- id: M8-Q10
  revision: 2
  type: single
  level: understand
  lesson: L1.4
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#die-weboberfläche-wenn-ein-node-fehlt'
    en: '#the-web-interface-when-a-node-is-down'
  question:
    de: 'Auf PMX1 meldet `pvecm status` „Quorate: Yes“. Was wissen Sie damit sicher?'
    en: 'On PMX1, `pvecm status` reports “Quorate: Yes”. What does this tell you for certain?'
  options:
    - de: PMX1 erreicht eine Mehrheit.
      en: PMX1 reaches a majority.
      right: true
      why:
        de: Quorum zählt nur Stimmen. Storage, Replikation und HA prüfen Sie getrennt.
        en: Quorum only counts votes. You have to check storage, replication and HA separately.
    - de: Alle Nodes sind online.
      en: All nodes are online.
      why:
        de: Für das Quorum genügen schon zwei von drei Stimmen.
        en: Two of three votes are already enough for quorum.
    - de: Der Cluster verkraftet den Ausfall von PMX1.
      en: The cluster can survive the loss of PMX1.
      why:
        de: Das Quorum besteht auch dann, wenn keine Stimme mehr entbehrlich ist.
        en: A node has quorum even when there is no vote to spare.
    - de: Die Replikate sind aktuell.
      en: The replicas are up to date.
      why:
        de: Replikationsjobs können fehlschlagen, ohne dass sich am Quorum etwas ändert.
        en: Replication jobs can fail without any effect on quorum.

- id: M8-Q11
  revision: 2
  type: numeric
  level: apply
  template: qdevice-votes
  lesson: L8.1
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#die-stimmen-mit-pvecm-status-prüfen'
    en: '#check-the-votes-with-pvecm-status'
  question:
    de: Ihr Cluster hat {nodes} Nodes und ein QDevice. Wie viele Stimmen braucht er mindestens für das Quorum?
    en: Your cluster has {nodes} nodes and a QDevice. How many votes does it need for quorum?
  answer:
    value: '{quorum}'
    tolerance: 0
  why:
    de: Es gibt {votes} Stimmen, und mehr als die Hälfte sind {quorum}. Die Hälfte der Nodes plus QDevice genügt also.
    en: There are {votes} votes, and more than half of them is {quorum}. Half of the nodes plus the QDevice is therefore enough.
  errors:
    - value: '{votes}'
      why:
        de: So viele Stimmen werden erwartet. Für das Quorum genügt die Mehrheit.
        en: That is the number of expected votes. Quorum takes only a majority.

- id: M8-Q12
  type: read-output
  level: analyse
  template: qdevice-status
  lesson: L8.1
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#die-stimmen-mit-pvecm-status-prüfen'
    en: '#check-the-votes-with-pvecm-status'
  question:
    de: Sie wollen PMX1 für ein Update neu starten und prüfen vorher den Status. Dürfen Sie loslegen?
    en: You want to reboot PMX1 for an update, and you check the status first. Is it safe to go ahead?
  output: '{output}'
  options:
    - de: Nein, PMX2 verlöre dabei das Quorum.
      en: No, PMX2 would lose quorum.
      right: true
      why:
        de: '`NV` und `Total votes: 2` zeigen, dass das QDevice nicht abstimmt. Reparieren Sie es zuerst.'
        en: '`NV` and `Total votes: 2` show that the QDevice is not voting. Repair it first.'
    - de: Ja, denn die Flags nennen `Quorate Qdevice`.
      en: Yes, the flags say `Quorate Qdevice`.
      why:
        de: Das Flag `Qdevice` besagt nur, dass eines eingerichtet ist.
        en: The `Qdevice` flag only says that one is configured.
    - de: Ja, denn `A` zeigt ein erreichbares QDevice.
      en: Yes, `A` means the QDevice is reachable.
      why:
        de: '`A` besagt nur, dass der QDevice-Dienst auf dem Node läuft. `NV` besagt, dass er keine Stimme bekommt.'
        en: '`A` says only that the QDevice service on the node is alive. `NV` says that it gets no vote.'
    - de: Nein, das Quorum fehlt schon jetzt.
      en: No, quorum is already lost.
      why:
        de: Zwei Stimmen sind vorhanden und zwei nötig, der Cluster hat also das Quorum.
        en: Two votes are present and two are needed, so the cluster has quorum.

- id: M8-Q13
  type: single
  level: understand
  lesson: L8.2
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#mit-einer-live-migration-testen'
    en: '#test-it-with-a-live-migration'
  question:
    de: VM 100 wird von PMX1 nach PMX2 repliziert. Sie migrieren sie auf PMX2. Was müssen Sie danach am Replikationsjob ändern?
    en: VM 100 is replicated from PMX1 to PMX2. You migrate it to PMX2. What do you have to change in the replication job afterwards?
  options:
    - de: Nichts, denn er kehrt seine Richtung von selbst um.
      en: Nothing, as it reverses its direction by itself.
      right: true
      why:
        de: Zieht der Gast auf das Ziel seiner Replikation um, tauschen Quelle und Ziel die Rollen.
        en: When a guest moves to its replication target, source and target swap roles.
    - de: Sie tragen PMX1 als neues Ziel ein.
      en: You enter PMX1 as the new target.
      why:
        de: Das erledigt Proxmox VE bei der Migration von selbst.
        en: Proxmox VE does that automatically during the migration.
    - de: Sie löschen ihn und legen ihn auf PMX2 neu an.
      en: You delete it and recreate it on PMX2.
      why:
        de: Das ist unnötig und würde eine vollständige Übertragung erzwingen.
        en: That is unnecessary and would force a full transfer.
    - de: Sie deaktivieren ihn, sonst überschreibt er die VM.
      en: You disable it, or it will overwrite the VM.
      why:
        de: Ein Job sendet immer von dem Node, dem der Gast gerade gehört.
        en: A job always sends from the node that currently owns the guest.

- id: M8-Q14
  type: single
  level: understand
  lesson: L7.1
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#jeder-node-hat-seinen-eigenen-pool'
    en: '#each-node-has-its-own-pool'
  question:
    de: Beide Nodes zeigen den ZFS-Storage `vmdata` an. Sie legen darauf eine VM auf PMX1 an und richten sonst nichts ein. Was liegt jetzt auf PMX2?
    en: Both nodes show the ZFS storage `vmdata`. You create a VM on it on PMX1, and set up nothing else. What does PMX2 have now?
  options:
    - de: Die Konfiguration, aber keine Disk
      en: The configuration, but no disk
      right: true
      why:
        de: Die Konfiguration teilen alle Nodes sofort, die Disk kommt erst durch die Replikation auf PMX2.
        en: All nodes share the configuration at once, but only replication brings the disk to PMX2.
    - de: Die Konfiguration und die Disk
      en: The configuration and the disk
      why:
        de: Hinter demselben Namen stehen zwei getrennte Pools.
        en: The same name stands for two separate pools.
    - de: Die Disk, aber keine Konfiguration
      en: The disk, but not the configuration
      why:
        de: 'Es ist umgekehrt: Nur die Konfiguration wird von selbst verteilt.'
        en: 'It is the other way round: only the configuration is distributed automatically.'
    - de: Nichts von dieser VM
      en: No part of this VM
      why:
        de: Jeder Node hat eine Kopie von `/etc/pve` mit den Gästen aller Nodes.
        en: Every node has a copy of `/etc/pve` with the guests of all nodes.

- id: M8-Q15
  revision: 2
  type: multiple
  level: remember
  lesson: L8.1
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#das-qdevice-installieren'
    en: '#install-the-qdevice'
  question:
    de: Sie wollen gleich `pvecm qdevice setup` ausführen. Was muss vorher installiert sein?
    en: You are about to run `pvecm qdevice setup`. What has to be installed first?
  options:
    - de: '`corosync-qnetd` auf dem dritten Rechner'
      en: '`corosync-qnetd` on the third machine'
      right: true
      why:
        de: Dieser Dienst entscheidet, welche Seite die Stimme bekommt.
        en: This service decides which side gets the vote.
    - de: '`corosync-qdevice` auf jedem Node'
      en: '`corosync-qdevice` on each node'
      right: true
      why:
        de: Jeder Node muss die Stimme selbst anfragen können.
        en: Each node has to be able to ask for the vote itself.
    - de: '`corosync-qdevice` auf dem dritten Rechner'
      en: '`corosync-qdevice` on the third machine'
      why:
        de: Dieser Dienst bittet um die Stimme und gehört deshalb auf die Nodes.
        en: This service asks for the vote, so it belongs on the nodes.
    - de: '`corosync-qnetd` auf jedem Node'
      en: '`corosync-qnetd` on each node'
      why:
        de: Dieser Dienst vergibt die Stimme und muss deshalb außerhalb des Clusters laufen.
        en: This service casts the vote, so it has to run outside the cluster.
    - de: Proxmox VE auf dem dritten Rechner
      en: Proxmox VE on the third machine
      why:
        de: Dieser Rechner wird kein Node, ein einfaches Debian genügt.
        en: That machine does not become a node, so plain Debian is enough.

- id: M8-Q16
  type: single
  level: analyse
  lesson: L7.2
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#was-ein-absturz-kostet'
    en: '#what-a-crash-loses'
  question:
    de: Bei einem Test steht der Shop vier Minuten still und verliert sechs Minuten an Bestellungen. Erlaubt sind fünf Minuten Ausfallzeit und zwei Minuten Datenverlust. Was ändern Sie?
    en: In a test, the shop is down for four minutes and loses six minutes of orders. The limits are five minutes of downtime and two of data loss. What do you change?
  options:
    - de: Sie replizieren jede Minute.
      en: Replicate every minute.
      right: true
      why:
        de: Nur der Datenverlust ist zu hoch, und er hängt vom Alter des Replikats ab.
        en: Only the data loss is too high, and it depends on the age of the replica.
    - de: Sie beschleunigen das Booten der VM.
      en: Make the VM boot faster.
      why:
        de: Das verkürzt die Ausfallzeit, die ihr Ziel schon einhält.
        en: That shortens the downtime, which already meets its target.
    - de: Sie lassen den Pool alles sofort auf die Disks schreiben.
      en: Make the pool write everything to disk at once.
      why:
        de: Das sichert Daten auf der lokalen Disk, bringt sie aber nicht zum anderen Node.
        en: That secures data on the local disk, but does not get it to the other node.
    - de: Sie ergänzen einen Corosync-Link.
      en: Add a Corosync link.
      why:
        de: Corosync überträgt keine Daten von Gästen und ändert am Replikat nichts.
        en: Corosync carries no guest data and has no effect on the replica.

- id: M8-Q17
  revision: 2
  type: multiple
  level: apply
  lesson: L8.2
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#nicht-replizierte-daten-nach-einem-failover-retten'
    en: '#rescue-unreplicated-data-after-a-failover'
  question:
    de: Nach einem Failover wollen Sie die nicht replizierten Daten von PMX1 retten. Eine HA-Regel bevorzugt PMX1. Was tun Sie, bevor Sie PMX1 einschalten?
    en: After a failover, you want to rescue the unreplicated data from PMX1. An HA rule prefers PMX1. What do you do before you power PMX1 on?
  options:
    - de: Sie deaktivieren den Replikationsjob.
      en: Disable the replication job.
      right: true
      why:
        de: Sonst überschreibt der erste Lauf von PMX2 die alte Disk auf PMX1.
        en: Otherwise the first run from PMX2 overwrites the old disk on PMX1.
    - de: Sie setzen die HA-Ressource auf `ignored`.
      en: Set the HA resource to `ignored`.
      right: true
      why:
        de: Sonst migriert HA die VM zurück und überschreibt dabei die alte Disk.
        en: Otherwise HA migrates the VM back and overwrites the old disk in the process.
    - de: Sie legen auf PMX2 einen Snapshot an.
      en: Take a snapshot on PMX2.
      why:
        de: Die gesuchten Daten liegen nur auf PMX1 und wären darin nicht enthalten.
        en: The data you want exists only on PMX1, so the snapshot would not contain it.
    - de: Sie senken die nötigen Stimmen auf eine.
      en: Lower the required votes to one.
      why:
        de: PMX2 hat mit dem QDevice Quorum, und Stimmen schützen keine Disk.
        en: PMX2 has quorum with the QDevice, and votes do not protect a disk.

- id: M8-Q18
  type: single
  level: apply
  lesson: L8.2
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#auf-jedem-node-einen-pool-anlegen-dazu-den-storage'
    en: '#create-a-pool-on-each-node-and-one-storage'
  question:
    de: Sie legen den Pool für die VMs an. Welche Einstellung können Sie für seine vdevs später nicht mehr ändern?
    en: You are creating the pool for your VMs. Which setting can you not change later for its vdevs?
  options:
    - de: Die Sektorgröße (`ashift`)
      en: The sector size (`ashift`)
      right: true
      why:
        de: Sie wird beim Anlegen eines vdevs festgelegt und bestimmt die Lage aller Blöcke.
        en: It is fixed when a vdev is created and determines the layout of all blocks.
    - de: Die Kompression (`compression`)
      en: Compression (`compression`)
      why:
        de: Sie lässt sich jederzeit umstellen und gilt dann für neue Blöcke.
        en: You can change it at any time, and it then applies to new blocks.
    - de: Die Zahl der Disks im Mirror
      en: The number of disks in a mirror
      why:
        de: Mit `zpool attach` ergänzen Sie einen Mirror jederzeit um eine Disk.
        en: You can add a disk to a mirror at any time with `zpool attach`.
    - de: Das Verhalten bei `fsync` (`sync`)
      en: The `sync` behaviour
      why:
        de: Das ist eine Eigenschaft jedes Datasets und sofort änderbar.
        en: This is a property of each dataset and can be changed immediately.

- id: M8-Q19
  type: single
  level: understand
  lesson: L8.2
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#mit-einer-live-migration-testen'
    en: '#test-it-with-a-live-migration'
  question:
    de: Sie migrieren eine VM mit 500 GiB lokaler Disk und 8 GiB RAM live. Sie wurde vor zwei Minuten auf den Ziel-Node repliziert. Was geht über das Netz?
    en: You live-migrate a VM with a 500 GiB local disk and 8 GiB of RAM. It was replicated to the target node two minutes ago. What goes over the network?
  options:
    - de: Der RAM und die Änderungen der Disk
      en: The RAM and the changes to the disk
      right: true
      why:
        de: Die Migration baut auf dem Replikat auf und sendet nur, was seither geschrieben wurde.
        en: The migration builds on the replica and sends only what has been written since.
    - de: Der RAM und die gesamte Disk
      en: The RAM and the entire disk
      why:
        de: Das wäre nur ohne ein Replikat auf dem Ziel nötig.
        en: That would be necessary only without a replica on the target.
    - de: Nur der RAM, die letzten zwei Minuten fehlen
      en: Only the RAM, losing the last two minutes
      why:
        de: Eine Migration verliert keine Daten, weil die Quelle noch läuft.
        en: A migration loses no data, because the source is still running.
    - de: Nur die Änderungen der Disk
      en: Only the changes to the disk
      why:
        de: Ohne ihren Arbeitsspeicher könnte die VM nicht weiterlaufen.
        en: The VM could not carry on without its memory.

- id: M8-Q20
  type: single
  level: analyse
  lesson: L8.2
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#mit-einer-live-migration-testen'
    en: '#test-it-with-a-live-migration'
  question:
    de: Bevor Sie HA einschalten, migrieren Sie den laufenden Shop fehlerfrei zu PMX2 und zurück. Was hat dieser Test gezeigt?
    en: Before you turn on HA, you live-migrate the shop to PMX2 and back without errors. What has this test shown?
  options:
    - de: Bridge und CPU von PMX2 passen zum Shop.
      en: The bridge and CPU of PMX2 suit the shop.
      right: true
      why:
        de: Der Shop ist dort wirklich gelaufen, mit Storage, Netzwerk-Bridge und CPU dieses Nodes.
        en: The shop has really run there, with that node’s storage, network bridge and CPU.
    - de: Das QDevice gibt seine Stimme ab.
      en: The QDevice is casting its vote.
      why:
        de: Zwei laufende Nodes haben auch ohne das QDevice Quorum, eine Migration prüft es also nicht.
        en: Two running nodes have quorum without the QDevice, so a migration does not test it.
    - de: Ein Absturz von PMX1 würde keine Bestellung kosten.
      en: A crash of PMX1 would lose no orders.
      why:
        de: Eine Migration überträgt auch die letzten Änderungen, ein Absturz lässt dafür keine Zeit.
        en: A migration sends the latest changes along, but a crash leaves no time for that.
    - de: PMX1 startet neu, wenn er abgeschnitten ist.
      en: PMX1 resets itself when it is cut off.
      why:
        de: Beide Nodes hatten die ganze Zeit Quorum, ein Fencing fand also nicht statt.
        en: Both nodes had quorum throughout, so no fencing took place.
