- id: M1-Q1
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
    de: Sie haben den Cluster auf PMX1 angelegt, und PMX1 ist ausgefallen. Wo öffnen Sie jetzt die Weboberfläche?
    en: You created the cluster on PMX1, and PMX1 has failed. Where do you open the web interface now?
  options:
    - de: Auf jedem anderen Node
      en: On any other node
      right: true
      why:
        de: Jeder Node betreibt dieselbe Oberfläche und hat die ganze Konfiguration.
        en: Every node runs the same interface and has the complete configuration.
    - de: Nur auf dem Node, der jetzt der Master ist
      en: Only on the node that is now the master
      why:
        de: Die Oberfläche braucht keinen Master, denn jeder Node bietet sie für den ganzen Cluster an.
        en: The interface needs no master, because every node serves it for the whole cluster.
    - de: Weiter unter der Adresse von PMX1
      en: At the address of PMX1, as before
      why:
        de: Kein anderer Node übernimmt die IP-Adresse eines ausgefallenen Nodes.
        en: No other node takes over the IP address of a failed node.
    - de: Auf dem Host des QDevice
      en: On the QDevice host
      why:
        de: Das QDevice gibt nur eine Stimme ab und hat keine Oberfläche.
        en: The QDevice only casts a vote and has no interface.

- id: M1-Q2
  revision: 2
  type: single
  level: understand
  lesson: L1.1
  source:
    title: 'Proxmox VE Administration Guide: Proxmox Cluster File System (pmxcfs)'
    url: https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
  read:
    de: '#jeder-node-hat-dieselbe-konfiguration'
    en: '#every-node-has-the-same-configuration'
  question:
    de: Sie ändern auf PMX1 eine Datei in `/etc/pve` und sehen die Änderung sofort auf PMX2. Wie ist sie dorthin gekommen?
    en: You edit a file in `/etc/pve` on PMX1 and see the change on PMX2 straight away. How did it get there?
  options:
    - de: pmxcfs hat sie über Corosync an alle anderen Nodes verteilt.
      en: pmxcfs distributed it to all nodes through Corosync.
      right: true
      why:
        de: Jeder Node hält eine vollständige Kopie und erhält jede Änderung sofort.
        en: Every node keeps a full copy and receives every change straight away.
    - de: pmxcfs bindet das Verzeichnis von PMX1 per NFS ein.
      en: pmxcfs mounts the directory from PMX1 over NFS.
      why:
        de: Dann wäre PMX1 unverzichtbar. Tatsächlich hat jeder Node eine eigene Kopie.
        en: That would make PMX1 indispensable. In fact, every node has its own copy.
    - de: Ein regelmäßiger Job von Corosync hat sie kopiert.
      en: A scheduled Corosync job copied it over.
      why:
        de: Ein Job nach Zeitplan käme erst später. Die Konfiguration wird bei jeder Änderung verteilt.
        en: A scheduled job would run only later. The configuration is distributed with every change.
    - de: pmxcfs hält sie auf gemeinsamem Storage.
      en: pmxcfs keeps it on shared storage.
      why:
        de: Der Cluster braucht keinen gemeinsamen Storage. Jeder Node speichert die Konfiguration selbst.
        en: A cluster needs no shared storage. Each node stores the configuration itself.

- id: M1-Q3
  revision: 2
  type: order
  level: remember
  lesson: L1.2
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#änderungen-in-immer-kürzeren-runden-senden'
    en: '#send-the-changes-in-ever-shorter-rounds'
  question:
    de: Sie migrieren eine laufende VM mit lokaler Disk. In welcher Reihenfolge geschieht Folgendes?
    en: You migrate a running VM that has a local disk. In what order do these steps happen?
  items:
    - de: Das Ziel bereitet eine leere VM vor.
      en: The target prepares an empty VM.
      why:
        de: Sie muss bereitstehen, um Disk und Arbeitsspeicher zu empfangen.
        en: It has to be there to receive the disk and the memory.
    - de: Die Disk wird kopiert.
      en: The disk is copied.
      why:
        de: Das dauert meist am längsten und geschieht deshalb vor dem Arbeitsspeicher.
        en: This usually takes longest, so it comes before the memory.
    - de: Der Arbeitsspeicher wird in Runden kopiert.
      en: The memory is copied in rounds.
      why:
        de: Jede Runde überträgt nur, was der Gast seit der vorigen geändert hat.
        en: Each round sends only what the guest has changed since the previous one.
    - de: Die VM pausiert, und der Rest wird übertragen.
      en: The VM pauses and the remainder is sent.
      why:
        de: Nur im Stillstand ändert sich der Arbeitsspeicher nicht mehr.
        en: The memory stops changing only when the VM is paused.
    - de: Die VM läuft auf dem Ziel weiter.
      en: The VM resumes on the target.
      why:
        de: Das Ziel hat jetzt den vollständigen Zustand und übernimmt.
        en: The target now has the complete state and takes over.
  why:
    de: Die Pause kommt ganz am Ende. Schlägt die Migration vorher fehl, läuft die VM auf der Quelle weiter.
    en: The pause comes at the very end. If the migration fails before that, the VM keeps running on the source.

- id: M1-Q5
  revision: 2
  type: single
  level: analyse
  topics: [migration-duration]
  lesson: L1.2
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#das-netz-muss-schneller-sein-als-die-vm'
    en: '#the-network-must-be-faster-than-the-vm'
  question:
    de: Die Live-Migration eines Datenbankservers kopiert Runde um Runde, doch die Restmenge wird nicht kleiner. Was ist die Ursache?
    en: The live migration of a database server copies round after round, but the remainder does not shrink. What is the cause?
  options:
    - de: Die VM ändert ihren Speicher schneller, als das Netz ihn überträgt.
      en: The VM changes memory faster than the network sends it.
      right: true
      why:
        de: Dann hinterlässt jede Runde wieder so viel, wie sie kopiert hat. Es hilft ein schnelleres Netz oder weniger Last.
        en: Each round then leaves as much as it copied. A faster network or a quieter time solves this.
    - de: Die VM hat mehr Arbeitsspeicher, als eine Runde übertragen darf.
      en: The VM has more memory than one round may carry.
      why:
        de: Eine Runde hat keine Obergrenze. Mehr Arbeitsspeicher verlängert die Migration nur.
        en: A round has no size limit. More memory only makes the migration take longer.
    - de: Die virtuelle Disk ist größer als der Arbeitsspeicher.
      en: The virtual disk is larger than the memory.
      why:
        de: Disks werden getrennt abgeglichen und zählen nicht zu diesen Runden.
        en: Disks are synchronised separately and are not part of these rounds.
    - de: Der Ziel-Node hat weniger CPU-Kerne als die Quelle.
      en: The target node has fewer CPU cores than the source.
      why:
        de: Der Gast läuft noch auf der Quelle. Die Kerne des Ziels ändern am Rest nichts.
        en: The guest is still running on the source, so the target’s cores do not affect the remainder.

- id: M1-Q6
  revision: 2
  type: numeric
  level: apply
  template: quorum-size
  lesson: L1.3
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#quorum-heißt-mehr-als-die-hälfte-der-stimmen'
    en: '#quorum-means-more-than-half-of-the-votes'
  question:
    de: Ihr Cluster hat {nodes} Nodes mit je einer Stimme und kein QDevice. Wie viele Nodes müssen einander erreichen, damit Sie noch Gäste starten können?
    en: Your cluster has {nodes} nodes with one vote each and no QDevice. How many nodes must be able to reach each other for you to start guests?
  answer: { value: '{answer}', tolerance: 0 }
  why:
    de: 'Das Quorum verlangt mehr als die Hälfte der Stimmen: {half} + 1 = {answer}.'
    en: 'Quorum takes more than half of the votes: {half} + 1 = {answer}.'
  errors:
    - value: '{half}'
      why:
        de: Genau die Hälfte genügt nicht, sonst könnten zwei Hälften gleichzeitig handeln.
        en: Exactly half is not enough, because two halves could then act at the same time.

- id: M1-Q7
  revision: 2
  type: read-output
  level: analyse
  template: cluster-status
  lesson: L1.3
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#quorum-heißt-mehr-als-die-hälfte-der-stimmen'
    en: '#quorum-means-more-than-half-of-the-votes'
  question:
    de: Mehrere Nodes sind ausgefallen. Auf PMX1 laufen VMs ohne HA. Was gilt dort jetzt?
    en: Several nodes have failed. PMX1 runs VMs that are not managed by HA. What is the situation on PMX1 now?
  output: '{output}'
  options:
    - de: Die VMs laufen weiter, und Sie können weitere starten.
      en: The VMs keep running, and you can start more.
      right: '{hasQuorum}'
      why:
        de: PMX1 hat das Quorum, denn {alive} Stimmen sind vorhanden und {quorum} nötig.
        en: PMX1 has quorum, because {alive} votes are present and {quorum} are needed.
      whyNot:
        de: Ohne Quorum startet kein Gast. Hier sind nur {alive} Stimmen vorhanden, nötig sind {quorum}.
        en: No guest can start without quorum. Only {alive} votes are present, and {quorum} are needed.
    - de: Die VMs laufen weiter, aber Sie können keine starten.
      en: The VMs keep running, but you cannot start any.
      right: '{lacksQuorum}'
      why:
        de: PMX1 hat nur {alive} der nötigen {quorum} Stimmen. Ohne Quorum laufen Gäste weiter, aber keiner startet.
        en: PMX1 has only {alive} of the {quorum} votes it needs. Without quorum, guests keep running, but none can start.
      whyNot:
        de: PMX1 hat mit {alive} Stimmen noch Quorum und kann deshalb Gäste starten.
        en: With {alive} votes, PMX1 still has quorum and can therefore start guests.
    - de: Die VMs sind angehalten, bis die Nodes zurückkehren.
      en: The VMs are paused until the other nodes return.
      why:
        de: Laufende Gäste ohne HA werden nie wegen fehlender Stimmen angehalten.
        en: Running guests without HA are never paused because votes are missing.
    - de: Die VMs stürzen ab, weil sich PMX1 selbst zurücksetzt.
      en: The VMs crash, because PMX1 resets itself.
      why:
        de: Ein Node setzt sich nur zurück, wenn er kein Quorum hat und HA auf ihm aktiv ist.
        en: A node resets itself only if it has no quorum and HA is active on it.

- id: M1-Q8
  revision: 3
  type: single
  level: understand
  lesson: L1.2
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#was-die-live-migration-braucht'
    en: '#what-live-migration-needs'
  question:
    de: Vor einer Wartung verschieben Sie einen laufenden Container auf einen anderen Node. Was geschieht mit den Programmen darin?
    en: Before maintenance, you move a running container to another node. What happens to the programs in it?
  options:
    - de: Sie werden beendet und neu gestartet.
      en: They are stopped and started afresh.
      right: true
      why:
        de: Ein Container kann nicht im Betrieb umziehen. Proxmox VE fährt ihn herunter und startet ihn auf dem Ziel.
        en: A container cannot move while it runs, so Proxmox VE shuts it down and starts it on the target.
    - de: Sie pausieren kurz und laufen weiter.
      en: They pause briefly and carry on.
      why:
        de: Das wäre eine Live-Migration, und die gibt es nur für VMs.
        en: That is a live migration, which works only for VMs.
    - de: Sie laufen weiter, wenn der Storage gemeinsam ist.
      en: They carry on if the disk is on shared storage.
      why:
        de: Gemeinsamer Storage erspart das Kopieren der Disk. Herunterfahren muss der Container trotzdem.
        en: Shared storage saves copying the disk, but the container still has to be shut down.
    - de: Sie laufen weiter, wenn die CPUs gleich sind.
      en: They carry on if the CPUs are identical.
      why:
        de: Auf die CPUs kommt es beim Umzug einer VM an. Ein Container wird in jedem Fall heruntergefahren.
        en: The CPUs matter when a VM moves. A container is shut down in any case.

- id: M1-Q9
  revision: 2
  type: single
  level: remember
  lesson: L1.4
  source:
    title: 'Proxmox VE: Roadmap'
    url: https://pve.proxmox.com/wiki/Roadmap
  read:
    de: '#die-weboberfläche-wenn-ein-node-fehlt'
    en: '#the-web-interface-when-a-node-is-down'
  question:
    de: Sie wollen in der Weboberfläche alle VMs des Clusters in einer Liste sehen, getrennt von Containern und Storages. Welche Ansicht des Baums wählen Sie?
    en: In the web interface, you want to see all the cluster’s VMs in one list, separate from containers and storages. Which tree view do you select?
  options:
    - de: Ordner-Ansicht
      en: Folder View
      right: true
      why:
        de: Diese Ansicht gruppiert nach der Art des Objekts, über alle Nodes hinweg.
        en: This view groups objects by their type, across all nodes.
    - de: Server-Ansicht (Standard)
      en: Server View (the default)
      why:
        de: Diese Ansicht gruppiert nach Node und zeigt, wo etwas läuft.
        en: This view groups by node and shows where something runs.
    - de: Pool-Ansicht
      en: Pool View
      why:
        de: Diese Ansicht gruppiert nach den Ressourcen-Pools, die Sie für Berechtigungen anlegen.
        en: This view groups by the resource pools that you create for permissions.
    - de: Tag-Ansicht
      en: Tag View
      why:
        de: Diese Ansicht gruppiert nach Ihren Tags und mischt dabei VMs und Container.
        en: This view groups by your tags and mixes VMs with containers.

- id: M1-Q10
  revision: 2
  type: single
  level: analyse
  lesson: L1.4
  source:
    title: 'Proxmox-Wiki: Proxmox Cluster File System (pmxcfs)'
    url: https://pve.proxmox.com/wiki/Proxmox_Cluster_File_System_(pmxcfs)
  read:
    de: '#wie-eine-änderung-jeden-node-erreicht'
    en: '#how-a-change-reaches-every-node'
  question:
    de: PMX1 ist sicher ausgeschaltet, der Cluster hat das Quorum. Sie verschieben `100.conf` in `/etc/pve/nodes` vom Verzeichnis von PMX1 in das von PMX2. Was bewirkt das?
    en: PMX1 is definitely powered off, and the cluster has quorum. In `/etc/pve/nodes`, you move `100.conf` from the directory of PMX1 to that of PMX2. What does this do?
  options:
    - de: Die VM gehört zu PMX2, ihre Disks bleiben, wo sie sind.
      en: The VM belongs to PMX2, but its disks do not move.
      right: true
      why:
        de: Der Ort der Konfiguration bestimmt den Node. Starten kann die VM nur, wenn PMX2 ihre Disks erreicht.
        en: The location of the configuration decides the node. The VM can start only if PMX2 can reach its disks.
    - de: Die VM gehört zu PMX2, und ihre Disks werden dorthin kopiert.
      en: The VM belongs to PMX2, and its disks are copied there.
      why:
        de: pmxcfs enthält nur Konfiguration und bewegt keine Daten von Gästen.
        en: pmxcfs holds only configuration and never moves guest data.
    - de: Die VM existiert auf beiden Nodes, sobald PMX1 zurückkehrt.
      en: The VM exists on both nodes once PMX1 returns.
      why:
        de: PMX1 übernimmt bei der Rückkehr den aktuellen Stand, in dem die Datei verschoben ist.
        en: When PMX1 returns, it adopts the current state, in which the file has moved.
    - de: Nichts, denn das Original der Datei liegt auf PMX1.
      en: Nothing, because the original file is on PMX1.
      why:
        de: Es gibt kein Original. Jeder Node mit Quorum darf die Konfiguration ändern.
        en: There is no original. Any node with quorum can change the configuration.

- id: M1-Q11
  type: single
  level: analyse
  topics: [quorum-partition]
  template: partition-quorum
  lesson: L1.3
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#quorum-heißt-mehr-als-die-hälfte-der-stimmen'
    en: '#quorum-means-more-than-half-of-the-votes'
  question:
    de: 'Ein defekter Switch teilt einen Cluster aus {nodes} Nodes mit je einer Stimme in zwei Gruppen: {first} auf der Seite von PMX1, {second} auf der anderen. Wo können Sie noch Gäste starten?'
    en: 'A faulty switch splits a cluster of {nodes} nodes with one vote each into two groups: {first} on the side of PMX1 and {second} on the other. Where can you still start guests?'
  watch: '{watch}'
  options:
    - de: Nur auf der Seite von PMX1
      en: Only on the side of PMX1
      right: '{isFirst}'
      why:
        de: Diese Seite hat {first} von {nodes} Stimmen, nötig sind {quorum}. PMX1 hat keinen Vorrang.
        en: This side has {first} of {nodes} votes and needs {quorum}. PMX1 has no special status.
    - de: Nur auf der anderen Seite
      en: Only on the other side
      right: '{isSecond}'
      why:
        de: Diese Seite hat {second} von {nodes} Stimmen, nötig sind {quorum}.
        en: This side has {second} of {nodes} votes and needs {quorum}.
    - de: Auf beiden Seiten
      en: On both sides
      right: '{isBoth}'
      why:
        de: Zwei Gruppen können nie zugleich mehr als die Hälfte der Stimmen haben.
        en: Two groups can never both have more than half of the votes.
    - de: Auf keiner der Seiten
      en: On neither side
      right: '{isNeither}'
      why:
        de: Jede Gruppe hat genau die Hälfte der Stimmen. Keine erreicht die nötigen {quorum}.
        en: Each group has exactly half of the votes, so neither reaches the {quorum} it needs.
      whyNot:
        de: Eine der beiden Gruppen erreicht die nötigen {quorum} Stimmen und hat das Quorum.
        en: One of the two groups reaches the {quorum} votes it needs and has quorum.

- id: M1-Q12
  type: numeric
  level: apply
  topics: [quorum-partition]
  template: failures-tolerated
  lesson: L1.3
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#quorum-heißt-mehr-als-die-hälfte-der-stimmen'
    en: '#quorum-means-more-than-half-of-the-votes'
  question:
    de: Ihr Cluster hat {nodes} Nodes mit je einer Stimme. Wie viele darf ein Switch-Ausfall höchstens abtrennen, damit der Rest Quorum behält?
    en: Your cluster has {nodes} nodes with one vote each. How many can a switch failure cut off, at most, without the rest losing quorum?
  answer: { value: '{answer}', tolerance: 0 }
  why:
    de: Der Rest braucht {quorum} Stimmen, entbehrlich sind also {nodes} − {quorum} = {answer}.
    en: The rest needs {quorum} votes, so it can spare {nodes} − {quorum} = {answer}.
  errors:
    - value: '{half}'
      why:
        de: Dann bliebe genau die Hälfte übrig, und die ist keine Mehrheit.
        en: That would leave exactly half, which is not a majority.
    - value: '{quorum}'
      why:
        de: So viele Nodes müssen übrig bleiben. Gefragt ist, wie viele fehlen dürfen.
        en: That is how many nodes must remain, not how many may be missing.

- id: M1-Q14
  type: read-output
  level: analyse
  template: storage-missing
  lesson: L1.4
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#clusterweite-und-lokale-einstellungen'
    en: '#cluster-wide-and-local-settings'
  question:
    de: Sie haben auf PMX1 den Pool `tank` und darauf den Storage `{storage}` angelegt. Auf PMX2 sehen Sie diese Ausgabe. Was ist zu tun?
    en: On PMX1, you created the pool `tank` and added it as the storage `{storage}`. On PMX2, you see this output. What do you need to do?
  output: '{output}'
  options:
    - de: Auf PMX2 ebenfalls einen Pool `tank` anlegen
      en: Create a pool named `tank` on PMX2 too
      right: true
      why:
        de: Der Storage-Eintrag gilt im ganzen Cluster, der Pool dahinter ist lokal.
        en: The storage entry applies to the whole cluster, but the pool behind it is local.
    - de: Den Storage auf PMX2 noch einmal hinzufügen
      en: Add the storage again on PMX2
      why:
        de: PMX2 kennt den Eintrag schon, sonst stünde er nicht in der Liste.
        en: PMX2 already knows the entry, or it would not be in the list.
    - de: Warten, bis pmxcfs den Pool übertragen hat
      en: Wait until pmxcfs has copied the pool over
      why:
        de: pmxcfs überträgt nur Konfiguration, niemals Pools oder deren Daten.
        en: pmxcfs copies only configuration, never pools or their data.
    - de: Den Storage als gemeinsam genutzt markieren
      en: Mark the storage as shared
      why:
        de: Eine Markierung gibt PMX2 keinen Zugriff auf die Disks von PMX1.
        en: A flag does not give PMX2 access to the disks in PMX1.

- id: M1-Q15
  type: multiple
  level: remember
  lesson: L1.4
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#clusterweite-und-lokale-einstellungen'
    en: '#cluster-wide-and-local-settings'
  question:
    de: Sie nehmen diese Änderungen auf PMX1 vor. Welche gelten danach auch auf PMX2?
    en: You make these changes on PMX1. Which of them then apply to PMX2 as well?
  options:
    - de: Sie vergeben eine Berechtigung.
      en: You grant a permission.
      right: true
      why:
        de: Berechtigungen stehen in `/etc/pve/user.cfg` und gelten im ganzen Cluster.
        en: Permissions are stored in `/etc/pve/user.cfg` and apply to the whole cluster.
    - de: Sie legen einen Backup-Job an.
      en: You create a backup job.
      right: true
      why:
        de: Auch Jobs gehören zur gemeinsamen Konfiguration in `/etc/pve`.
        en: Jobs are also part of the shared configuration in `/etc/pve`.
    - de: Sie legen eine Netzwerk-Bridge an.
      en: You create a network bridge.
      why:
        de: Die Netzwerkkonfiguration ist lokal und muss auf jedem Node eingerichtet werden.
        en: Network configuration is local and has to be set up on each node.
    - de: Sie installieren Updates.
      en: You install updates.
      why:
        de: Der Cluster gleicht keine Pakete ab, jeder Node wird einzeln aktualisiert.
        en: The cluster does not synchronise packages, so each node is updated separately.
    - de: Sie legen einen ZFS-Pool an.
      en: You create a ZFS pool.
      why:
        de: Ein Pool besteht aus lokalen Disks und existiert nur auf diesem Node.
        en: A pool consists of local disks and exists only on that node.

- id: M1-Q17
  type: single
  level: understand
  lesson: L1.3
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#quorum-heißt-mehr-als-die-hälfte-der-stimmen'
    en: '#quorum-means-more-than-half-of-the-votes'
  question:
    de: Sie erweitern einen Cluster von drei auf vier Nodes mit je einer Stimme. Wie viele Node-Ausfälle übersteht er danach, ohne das Quorum zu verlieren?
    en: You expand a cluster from three nodes to four, with one vote each. How many node failures can it then survive without losing quorum?
  options:
    - de: Einen, genau wie vorher
      en: One, the same as before
      right: true
      why:
        de: Mit vier Stimmen steigt das Quorum auf drei. Entbehrlich bleibt eine Stimme.
        en: With four votes, quorum rises to three, which still leaves one vote to spare.
    - de: Zwei, also einen mehr als vorher
      en: Two, which is one more than before
      why:
        de: Zwei von vier Stimmen sind genau die Hälfte und damit keine Mehrheit.
        en: Two of four votes are exactly half, which is not a majority.
    - de: Keinen, weil die Zahl gerade ist
      en: None, because the number is even
      why:
        de: Nach einem Ausfall bleiben drei von vier Stimmen, also eine Mehrheit.
        en: One failure leaves three of four votes, which is a majority.
    - de: Drei, weil ein Node genügt
      en: Three, as one node is enough
      why:
        de: Ein einzelner Node kann nicht wissen, ob die anderen drei ohne ihn weiterarbeiten.
        en: A single node cannot know whether the other three are carrying on without it.

- id: M1-Q18
  type: multiple
  level: understand
  lesson: L1.3
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#quorum-heißt-mehr-als-die-hälfte-der-stimmen'
    en: '#quorum-means-more-than-half-of-the-votes'
  question:
    de: Welche dieser Umstände verhindern die Live-Migration einer VM?
    en: Which of these conditions prevent the live migration of a VM?
  options:
    - de: Eine gewöhnliche PCI-Karte ist direkt an die VM durchgereicht.
      en: An ordinary PCI card is passed through to the VM.
      right: true
      why:
        de: Die Karte steckt im alten Node und kann der VM nicht folgen.
        en: The card is inside the old node and cannot follow the VM.
    - de: Der Quell-Node hat kein Quorum.
      en: The source node has no quorum.
      right: true
      why:
        de: Die Konfiguration muss in `/etc/pve` umziehen, und das ist dann schreibgeschützt.
        en: The configuration has to move within `/etc/pve`, which is then read-only.
    - de: Der Quell-Node ist abgestürzt.
      en: The source node has crashed.
      right: true
      why:
        de: Ohne laufende Quelle gibt es keinen Arbeitsspeicher mehr zu kopieren.
        en: Without a running source, there is no memory left to copy.
    - de: Die Disk der VM liegt im Quell-Node selbst.
      en: The VM’s disk is inside the source node.
      why:
        de: Eine lokale Disk wird ebenfalls kopiert, die Migration dauert nur länger.
        en: A local disk is copied too, so the migration only takes longer.
    - de: Für die VM ist HA nicht eingeschaltet.
      en: HA is not turned on for the VM.
      why:
        de: Eine Live-Migration funktioniert in jedem Cluster, auch ganz ohne HA.
        en: Live migration works in any cluster, with or without HA.

- id: M1-Q19
  type: single
  level: understand
  lesson: L7.6
  source:
    title: 'Proxmox VE Administration Guide: Proxmox Cluster File System (pmxcfs)'
    url: https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
  read:
    de: '#corosync-braucht-eigene-netze'
    en: '#corosync-needs-dedicated-networks'
  question:
    de: Sie planen das Netz für Corosync und haben die Wahl. Welches ist am besten geeignet?
    en: You are planning the network for Corosync. Which of these is the best choice?
  options:
    - de: Ein eigenes Netz mit 1 Gbit/s
      en: A dedicated 1 Gbit/s network
      right: true
      why:
        de: Corosync braucht kaum Bandbreite, aber zuverlässig niedrige Latenz.
        en: Corosync needs hardly any bandwidth, but it does need consistently low latency.
    - de: Das Backup-Netz mit 25 Gbit/s
      en: The 25 Gbit/s backup network
      why:
        de: Ein Backup füllt auch eine schnelle Leitung und verzögert dann die Pakete von Corosync.
        en: A backup saturates even a fast link and then delays Corosync’s packets.
    - de: Das Storage-Netz mit 10 Gbit/s
      en: The 10 Gbit/s storage network
      why:
        de: Lastspitzen des Storage erhöhen die Latenz und können das Quorum kosten.
        en: Bursts of storage traffic raise the latency and can cost you quorum.
    - de: Ein eigenes VPN mit einer Latenz von 30 ms
      en: A dedicated VPN with 30 ms latency
      why:
        de: Corosync braucht Antworten binnen weniger Millisekunden, 30 ms sind also zu langsam.
        en: Corosync needs answers within a few milliseconds, so 30 ms is too slow.

- id: M1-Q20
  type: single
  level: remember
  lesson: L1.1
  source:
    title: 'Proxmox VE Administration Guide: Proxmox Cluster File System (pmxcfs)'
    url: https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
  read:
    de: '#corosync-verbindet-server-zum-cluster'
    en: '#corosync-joins-servers-into-a-cluster'
  question:
    de: Sie haben den Cluster auf PMX1 angelegt, die anderen Nodes sind später beigetreten. Welche Rolle hat PMX1 seitdem?
    en: You created the cluster on PMX1, and the other nodes joined later. What role does PMX1 have from then on?
  options:
    - de: Er ist ein normales Mitglied.
      en: It is an ordinary member.
      right: true
      why:
        de: 'Kein Node steht über den anderen, und jeder hat die ganze Konfiguration.'
        en: 'No node is in charge of the others, and each has the whole configuration.'
    - de: Er hält das Original von `/etc/pve`.
      en: It holds the original of `/etc/pve`.
      why:
        de: Alle Kopien sind gleichwertig, ein Original gibt es nicht.
        en: All copies are equal, and there is no original.
    - de: Er zählt bei Entscheidungen mehr.
      en: It has more say in decisions.
      why:
        de: Alle Nodes sind gleichberechtigt, auch der erste hat keinen Vorrang.
        en: All nodes are equal, and the first has no special status.
    - de: Er ist dauerhaft für HA zuständig.
      en: It is always in charge of HA.
      why:
        de: HA muss den Ausfall jedes Nodes überstehen und ist deshalb an keinen gebunden.
        en: HA has to survive the failure of any node, so it is not tied to one.

- id: M1-Q21
  type: single
  level: understand
  lesson: L1.1
  source:
    title: 'Proxmox VE Administration Guide: Proxmox Cluster File System (pmxcfs)'
    url: https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
  read:
    de: '#jeder-node-hat-dieselbe-konfiguration'
    en: '#every-node-has-the-same-configuration'
  question:
    de: Sie haben zwei Server zum Cluster verbunden und sonst nichts eingerichtet. VM 100 und ihre Disk liegen auf PMX1, der nun ausfällt. Was hat PMX2 von dieser VM?
    en: You have joined two servers into a cluster and set up nothing else. VM 100 and its disk are on PMX1, which now fails. What does PMX2 have of this VM?
  options:
    - de: Nur ihre Einstellungen
      en: Only its settings
      right: true
      why:
        de: Ein Cluster teilt seine Konfiguration, aber nicht die Daten seiner Gäste.
        en: A cluster shares its configuration, but not the data of its guests.
    - de: Ihre Einstellungen und ihre Disk
      en: Its settings and its disk
      why:
        de: In `/etc/pve` stehen nur Einstellungen. Die Disk steckt weiterhin in PMX1.
        en: Only settings are stored in `/etc/pve`. The disk is still inside PMX1.
    - de: Nur eine Kopie ihrer Disk
      en: Only a copy of its disk
      why:
        de: Der Cluster kopiert von sich aus keine Disks, wohl aber die Einstellungen.
        en: The cluster does not copy disks by itself, but it does copy the settings.
    - de: Gar nichts
      en: Nothing at all
      why:
        de: Jeder Node hält eine vollständige Kopie der Einstellungen aller Gäste.
        en: Every node holds a complete copy of the settings of all guests.

- id: M1-Q22
  type: single
  level: understand
  lesson: L1.2
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#was-die-live-migration-braucht'
    en: '#what-live-migration-needs'
  question:
    de: In welcher dieser Situationen hält eine Live-Migration den Dienst am Laufen?
    en: In which of these situations does live migration keep the service running?
  options:
    - de: Der Node einer VM braucht neue Firmware.
      en: A VM’s node needs new firmware.
      right: true
      why:
        de: Der Node läuft noch und kann den Arbeitsspeicher der VM vor der Wartung übertragen.
        en: The node is still working, so it can send the VM’s memory before the maintenance.
    - de: Der Node einer VM ist soeben abgestürzt.
      en: A VM’s node has just crashed.
      why:
        de: Mit dem Absturz ist der Arbeitsspeicher verloren, es gibt nichts mehr zu kopieren.
        en: The memory is lost in the crash, so there is nothing left to copy.
    - de: Der Node eines Containers braucht neue Firmware.
      en: A container’s node needs new firmware.
      why:
        de: Ein Container wird für den Umzug heruntergefahren und auf dem Ziel neu gestartet.
        en: To move, a container is shut down and then started on the target.
    - de: Das Betriebssystem in einer VM hängt.
      en: The operating system in a VM hangs.
      why:
        de: Die VM zieht unverändert um und hängt deshalb auch auf dem Ziel.
        en: The VM moves unchanged, so it still hangs on the target.

- id: M1-Q23
  type: single
  level: apply
  lesson: L1.2
  source:
    title: 'Proxmox VE Administration Guide: QEMU/KVM Virtual Machines'
    url: https://pve.proxmox.com/pve-docs/chapter-qm.html
  read:
    de: '#einen-cpu-typ-wählen-den-beide-nodes-bieten'
    en: '#choose-a-cpu-type-that-both-nodes-have'
  question:
    de: Ihre beiden Nodes haben Intel-CPUs verschiedener Generationen. Eine VM soll im Betrieb in beide Richtungen migrieren können. Welchen CPU-Typ geben Sie ihr?
    en: Your two nodes have Intel CPUs of different generations. You want to migrate a running VM in both directions. Which CPU type do you give it?
  options:
    - de: '`x86-64-v2-AES`, den vorgeschlagenen Typ'
      en: '`x86-64-v2-AES`, the suggested type'
      right: true
      why:
        de: Die VM nutzt dann nur Funktionen, die beide Prozessoren haben.
        en: The VM then uses only features that both processors have.
    - de: '`host`, da der Hersteller derselbe ist'
      en: '`host`, since the vendor is the same'
      why:
        de: Mit `host` nutzt die VM womöglich Funktionen der neueren CPU und stürzt auf der älteren ab.
        en: With `host`, the VM may use features of the newer CPU, and crash on the older one.
    - de: Das Modell der neueren CPU
      en: The model of the newer CPU
      why:
        de: Dem älteren Node fehlen Funktionen dieses Modells, dorthin kann die VM also nicht umziehen.
        en: The older node lacks some features of that model, so the VM cannot move there.
    - de: Einen beliebigen, da sich die VM beim Umzug anpasst
      en: Any type, since the VM adapts when it moves
      why:
        de: Eine laufende VM nutzt weiter die Funktionen, die sie beim Booten vorgefunden hat.
        en: A running VM goes on using the features that it found when it booted.

- id: M1-Q24
  type: single
  level: apply
  lesson: L1.2
  source:
    title: 'Proxmox VE Administration Guide: QEMU/KVM Virtual Machines'
    url: https://pve.proxmox.com/pve-docs/chapter-qm.html
  read:
    de: '#was-die-live-migration-braucht'
    en: '#what-live-migration-needs'
  question:
    de: Sie haben PMX2 auf eine neue Version von Proxmox VE aktualisiert, PMX1 läuft noch mit der alten. Auf welche Live-Migrationen können Sie sich verlassen?
    en: You have upgraded PMX2 to a new version of Proxmox VE, while PMX1 still runs the old one. Which live migrations can you rely on?
  options:
    - de: Nur auf die von PMX1 nach PMX2
      en: Only those from PMX1 to PMX2
      right: true
      why:
        de: Das Ziel braucht dieselbe oder eine neuere Version. Sie können PMX1 also für sein Upgrade räumen.
        en: The target needs the same or a newer version, so you can empty PMX1 for its upgrade.
    - de: Nur auf die von PMX2 nach PMX1
      en: Only those from PMX2 to PMX1
      why:
        de: Eine ältere Version kann eine VM von einer neueren womöglich nicht übernehmen.
        en: An older version may not be able to take over a VM from a newer one.
    - de: Auf die in beide Richtungen
      en: Those in both directions
      why:
        de: Der Rückweg zur älteren Version kann scheitern. Aktualisieren Sie deshalb zuerst PMX1.
        en: The way back to the older version may fail, so upgrade PMX1 first.
    - de: Auf keine, bis beide dieselbe Version haben
      en: None, until both have the same version
      why:
        de: Das Ziel darf eine neuere Version haben. So können Sie einen Node nach dem anderen aktualisieren.
        en: A newer version on the target is fine, which lets you upgrade one node at a time.

- id: M1-Q25
  type: single
  level: apply
  topics: [migration-duration]
  lesson: L1.2
  source:
    title: 'Proxmox VE Administration Guide: QEMU/KVM Virtual Machines'
    url: https://pve.proxmox.com/pve-docs/chapter-qm.html
  read:
    de: '#das-netz-muss-schneller-sein-als-die-vm'
    en: '#the-network-must-be-faster-than-the-vm'
  question:
    de: Sie migrieren vier laufende VMs nacheinander über ein Netz, das 0,11 GiB/s überträgt. Welche muss Proxmox VE bremsen, damit ihre Migration fertig wird?
    en: You migrate four running VMs, one after another, over a network that carries 0.11 GiB/s. Which one does Proxmox VE have to slow down so that its migration can finish?
  options:
    - de: 16 GiB Speicher, ändert 0,15 GiB/s
      en: 16 GiB of memory, changing 0.15 GiB/s
      right: true
      why:
        de: Diese VM ändert mehr, als das Netz übertragen kann. Die Runden werden deshalb nie kürzer.
        en: This VM changes more than the network can send, so the rounds never get shorter.
    - de: 128 GiB Speicher, ändert 0,02 GiB/s
      en: 128 GiB of memory, changing 0.02 GiB/s
      why:
        de: Die erste Runde dauert lange, aber jede hinterlässt viel weniger als die vorige.
        en: The first round is long, but each one leaves far less to send than the one before.
    - de: 64 GiB Speicher, ändert 0,05 GiB/s
      en: 64 GiB of memory, changing 0.05 GiB/s
      why:
        de: Das Netz ist etwa doppelt so schnell wie die Änderungen, jede Runde halbiert also den Rest.
        en: The network is about twice as fast as the changes, so each round halves the remainder.
    - de: 8 GiB Speicher, ändert 0,04 GiB/s
      en: 8 GiB of memory, changing 0.04 GiB/s
      why:
        de: Das Netz überträgt schneller, als diese VM ihren Speicher ändert. Die Runden werden also kürzer.
        en: The network sends faster than this VM changes its memory, so the rounds get shorter.

- id: M1-Q26
  type: single
  level: understand
  topics: [quorum-partition]
  lesson: L1.3
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#node-ausgefallen-oder-verbindung-gestört'
    en: '#failed-node-or-broken-link'
  question:
    de: PMX2 bekommt keine Antwort mehr von PMX1, auf dem der Shop lief. Angenommen, PMX2 würde die Stimmen ignorieren und den Shop sofort von einer Kopie starten. Was wäre die größte Gefahr?
    en: PMX2 gets no more answers from PMX1, where the shop was running. Suppose that PMX2 ignored the votes and started the shop from a copy at once. What would be the greatest danger?
  options:
    - de: Die Bestellungen landen in zwei getrennten Datenbanken.
      en: Orders end up in two databases that drift apart.
      right: true
      why:
        de: Ist nur das Kabel unterbrochen, läuft der Shop auf PMX1 weiter. Das ist ein Split-Brain.
        en: If only the cable is cut, the shop is still running on PMX1. That is a split-brain.
    - de: Der Start schaltet den Shop auf PMX1 ab.
      en: The start switches off the shop on PMX1.
      why:
        de: PMX2 erreicht PMX1 nicht und kann dort deshalb auch nichts abschalten.
        en: PMX2 cannot reach PMX1, so it cannot switch anything off there.
    - de: Der Shop startet ohne seine Einstellungen.
      en: The shop starts without its settings.
      why:
        de: Jeder Node hat eine vollständige Kopie der Einstellungen in `/etc/pve`.
        en: Every node has a complete copy of the settings in `/etc/pve`.
    - de: PMX1 wird dauerhaft aus dem Cluster entfernt.
      en: PMX1 is removed from the cluster for good.
      why:
        de: Ein Node, der nicht antwortet, bleibt Mitglied, und seine Stimme wird weiterhin erwartet.
        en: A node that does not answer remains a member, and its vote is still expected.
