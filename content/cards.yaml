# Flash cards for commands and key figures. The ids are stored in the learner record.
# {Placeholders} are computed in src/course/cards/figures.ts.

- id: pvecm-status
  kind: command
  lesson: L1.3
  front:
    de: Mit welchem Befehl prüfen Sie, ob ein Node Quorum hat?
    en: Which command shows whether a node has quorum?
  back:
    de: '`pvecm status`'
    en: '`pvecm status`'

- id: qm-migrate
  kind: command
  lesson: L8.2
  front:
    de: Wie migrieren Sie die laufende VM 100 mit lokalen Disks auf PMX2?
    en: How do you migrate running VM 100, which has local disks, to PMX2?
  back:
    de: '`qm migrate 100 PMX2 --online --with-local-disks`'
    en: '`qm migrate 100 PMX2 --online --with-local-disks`'

- id: pct-migrate
  kind: command
  lesson: L1.2
  front:
    de: Wie migrieren Sie den laufenden Container 101 auf PMX2?
    en: How do you migrate running container 101 to PMX2?
  back:
    de: '`pct migrate 101 PMX2 --restart`'
    en: '`pct migrate 101 PMX2 --restart`'

- id: cluster-resources
  kind: command
  lesson: L1.4
  front:
    de: Welcher Befehl listet die Gäste aller Nodes auf?
    en: Which command lists the guests on all nodes?
  back:
    de: '`pvesh get /cluster/resources --type vm`'
    en: '`pvesh get /cluster/resources --type vm`'

- id: maintenance
  kind: command
  lesson: L7.5
  front:
    de: Wie ziehen Sie vor einer Wartung alle HA-Gäste von PMX2 ab?
    en: How do you move all HA guests off PMX2 before maintenance?
  back:
    de: '`ha-manager crm-command node-maintenance enable PMX2`'
    en: '`ha-manager crm-command node-maintenance enable PMX2`'

- id: scrub
  kind: command
  lesson: L5.1
  front:
    de: Wie prüfen Sie alle Daten im Pool `tank` gegen ihre Prüfsummen?
    en: How do you verify all data in the pool `tank` against its checksums?
  back:
    de: '`zpool scrub tank`'
    en: '`zpool scrub tank`'

- id: damaged-files
  kind: command
  lesson: L4.2
  front:
    de: Welcher Befehl nennt die beschädigten Dateien im Pool `tank`?
    en: Which command lists the damaged files in the pool `tank`?
  back:
    de: '`zpool status -v tank`'
    en: '`zpool status -v tank`'

- id: create-pool
  kind: command
  lesson: L5.5
  front:
    de: Wie legen Sie den Pool `tank` aus zwei Mirrors an?
    en: How do you create the pool `tank` from two mirrors?
  back:
    de: '`zpool create -o ashift=12 tank mirror DISK1 DISK2 mirror DISK3 DISK4`, mit den Namen aus `/dev/disk/by-id`'
    en: '`zpool create -o ashift=12 tank mirror DISK1 DISK2 mirror DISK3 DISK4`, with the names from `/dev/disk/by-id`'

- id: send
  kind: command
  lesson: L5.3
  front:
    de: Wie senden Sie nur die Änderungen zwischen `tank/data@a` und `tank/data@b`?
    en: How do you send only the changes between `tank/data@a` and `tank/data@b`?
  back:
    de: '`zfs send -i @a tank/data@b`'
    en: '`zfs send -i @a tank/data@b`'

- id: quota
  kind: command
  lesson: L5.4
  front:
    de: Wie begrenzen Sie das Dataset `tank/logs` auf 12 GiB?
    en: How do you limit the dataset `tank/logs` to 12 GiB?
  back:
    de: '`zfs set quota=12G tank/logs`'
    en: '`zfs set quota=12G tank/logs`'

- id: space
  kind: command
  lesson: L6.2
  front:
    de: Welcher Befehl zeigt, wie viel Platz die Snapshots jedes Datasets belegen?
    en: Which command shows how much space the snapshots of each dataset use?
  back:
    de: '`zfs list -o space`'
    en: '`zfs list -o space`'

- id: raidz-attach
  kind: command
  lesson: L6.3
  front:
    de: Wie erweitern Sie das vdev `raidz1-0` im Pool `tank` um die Disk `sdd`?
    en: How do you expand the vdev `raidz1-0` in the pool `tank` with the disk `sdd`?
  back:
    de: '`zpool attach tank raidz1-0 sdd`. Ein vor OpenZFS 2.3 angelegter Pool braucht zuerst `zpool set feature@raidz_expansion=enabled tank`, und ältere Systeme können ihn danach nicht mehr importieren. Tun Sie das nicht mit einem Boot-Pool, denn zpool kümmert sich nicht um den Bootloader.'
    en: '`zpool attach tank raidz1-0 sdd`. A pool created before OpenZFS 2.3 first needs `zpool set feature@raidz_expansion=enabled tank`, and older systems cannot import it afterwards. This is not for a boot pool, because zpool does not look after the boot loader.'

- id: add-dry-run
  kind: command
  lesson: L6.4
  front:
    de: Wie sehen Sie vorab, was ein zusätzlicher Mirror aus `sdc` und `sdd` aus dem Pool `tank` macht?
    en: How do you preview adding a mirror of `sdc` and `sdd` to the pool `tank`?
  back:
    de: '`zpool add -n tank mirror sdc sdd` (nicht für einen Boot-Pool, denn zpool kümmert sich nicht um den Bootloader)'
    en: '`zpool add -n tank mirror sdc sdd` (not for a boot pool, because zpool does not look after the boot loader)'

- id: remove
  kind: command
  lesson: L6.4
  front:
    de: Wie entfernen Sie das vdev `mirror-1` aus dem Pool `tank`?
    en: How do you remove the vdev `mirror-1` from the pool `tank`?
  back:
    de: '`zpool remove tank mirror-1` (nicht für einen Boot-Pool, denn zpool kümmert sich nicht um den Bootloader)'
    en: '`zpool remove tank mirror-1` (not for a boot pool, because zpool does not look after the boot loader)'

- id: pvesr-status
  kind: command
  lesson: L7.2
  front:
    de: Welcher Befehl zeigt den letzten erfolgreichen Lauf jedes Replikationsjobs?
    en: Which command shows the last successful run of each replication job?
  back:
    de: '`pvesr status`, auf jedem Node, denn er zeigt nur dessen Gäste'
    en: '`pvesr status`, on every node, because it lists only that node’s guests'

- id: schedule-now
  kind: command
  lesson: L8.2
  front:
    de: Wie starten Sie den Replikationsjob `100-0` sofort?
    en: How do you run replication job `100-0` right now?
  back:
    de: '`pvesr schedule-now 100-0`'
    en: '`pvesr schedule-now 100-0`'

- id: ha-status
  kind: command
  lesson: L7.4
  front:
    de: Welcher Befehl zeigt den HA-Master und den Zustand jeder HA-Ressource?
    en: Which command shows the HA master and the state of each HA resource?
  back:
    de: '`ha-manager status`'
    en: '`ha-manager status`'

- id: links
  kind: command
  lesson: L8.1
  front:
    de: Welcher Befehl zeigt den Zustand der Corosync-Links?
    en: Which command shows the state of the Corosync links?
  back:
    de: '`corosync-cfgtool -s`'
    en: '`corosync-cfgtool -s`'

- id: qdevice-setup
  kind: command
  lesson: L8.1
  front:
    de: Wie binden Sie den Host 192.0.2.13 als QDevice ein?
    en: How do you add the host 192.0.2.13 as a QDevice?
  back:
    de: '`pvecm qdevice setup 192.0.2.13`'
    en: '`pvecm qdevice setup 192.0.2.13`'

- id: create-job
  kind: command
  lesson: L7.2
  front:
    de: Wie replizieren Sie VM 100 alle fünf Minuten auf PMX2?
    en: How do you replicate VM 100 to PMX2 every five minutes?
  back:
    de: '`pvesr create-local-job 100-0 PMX2 --schedule ''*/5''`'
    en: '`pvesr create-local-job 100-0 PMX2 --schedule ''*/5''`'

- id: ha-add
  kind: command
  lesson: L7.5
  front:
    de: Wie machen Sie VM 100 zur HA-Ressource?
    en: How do you make VM 100 an HA resource?
  back:
    de: '`ha-manager add vm:100`'
    en: '`ha-manager add vm:100`'

- id: disable-job
  kind: command
  lesson: L8.2
  front:
    de: Wie halten Sie den Replikationsjob `100-0` an, bevor ein ausgefallener Node zurückkehrt?
    en: How do you pause replication job `100-0` before a failed node comes back?
  back:
    de: '`pvesr disable 100-0`'
    en: '`pvesr disable 100-0`'

- id: man
  kind: command
  lesson: L9.1
  front:
    de: Wo lesen Sie nach, was `zpool attach` in Ihrer installierten Version kann?
    en: Where do you look up what `zpool attach` can do in your installed version?
  back:
    de: '`man zpool-attach`'
    en: '`man zpool-attach`'

- id: ceph-status
  kind: command
  lesson: L10.3
  front:
    de: Welcher Befehl zeigt, ob Ceph Kopien fehlen?
    en: Which command tells you whether Ceph is missing copies?
  back:
    de: '`ceph health`, ausführlicher `ceph -s`'
    en: '`ceph health`, or `ceph -s` for more detail'

- id: noout
  kind: command
  lesson: L10.3
  front:
    de: Wie verhindern Sie, dass Ceph bei geplanten Arbeiten die Daten eines Nodes umkopiert?
    en: How do you stop Ceph from copying a node’s data elsewhere during planned work?
  back:
    de: '`ceph osd set noout`, danach `ceph osd unset noout`'
    en: '`ceph osd set noout`, and afterwards `ceph osd unset noout`'

- id: failover-loss
  kind: figure
  lesson: L0.1
  front:
    de: Was verliert eine VM bei jedem Failover, gleich auf welchem Storage?
    en: What does a VM lose in every failover, whatever its storage?
  back:
    de: Den Inhalt ihres Arbeitsspeichers, denn sie startet neu.
    en: The contents of its memory, because it restarts.

- id: votes-min
  kind: figure
  lesson: L1.3
  front:
    de: Wie viele Stimmen braucht ein Cluster mindestens, um einen Ausfall zu überstehen?
    en: What is the smallest number of votes that lets a cluster survive one failure?
  back:
    de: 'Drei: drei Nodes oder zwei Nodes und ein QDevice.'
    en: 'Three: three nodes, or two nodes and a QDevice.'

- id: cpu-type
  kind: figure
  lesson: L1.2
  front:
    de: Wann darf eine VM, die Sie live migrieren wollen, den CPU-Typ `host` haben?
    en: When may a VM that you want to live-migrate have the CPU type `host`?
  back:
    de: Nur wenn alle Nodes identische CPUs haben. Wählen Sie sonst einen Typ, den alle beherrschen, etwa `x86-64-v2-AES`.
    en: Only if all nodes have identical CPUs. Otherwise, choose a type that all of them have, such as `x86-64-v2-AES`.

- id: quorum
  kind: figure
  lesson: L1.3
  front:
    de: Wie viele Stimmen braucht das Quorum?
    en: How many votes does quorum take?
  back:
    de: Mehr als die Hälfte der erwarteten Stimmen, also {ofFour} von 4 und {ofFive} von 5.
    en: 'More than half of the expected votes: {ofFour} of 4, and {ofFive} of 5.'

- id: formula
  kind: figure
  lesson: L2.1
  front:
    de: Wie ergibt sich die Verfügbarkeit aus MTBF und MTTR?
    en: How do you calculate availability from MTBF and MTTR?
  back:
    de: MTBF / (MTBF + MTTR)
    en: MTBF / (MTBF + MTTR)

- id: three-nines
  kind: figure
  lesson: L2.2
  front:
    de: Wie viel Ausfallzeit im Jahr erlauben 99,9 %?
    en: How much downtime a year does 99.9 % allow?
  back:
    de: '{threeNinesHours} Stunden'
    en: '{threeNinesHours} hours'

- id: four-nines
  kind: figure
  lesson: L2.2
  front:
    de: Wie viel Ausfallzeit im Jahr erlauben 99,99 %?
    en: How much downtime a year does 99.99 % allow?
  back:
    de: '{fourNinesMinutes} Minuten'
    en: '{fourNinesMinutes} minutes'

- id: five-nines
  kind: figure
  lesson: L2.2
  front:
    de: Wie viel Ausfallzeit im Jahr erlauben 99,999 %?
    en: How much downtime a year does 99.999 % allow?
  back:
    de: '{fiveNinesMinutes} Minuten'
    en: '{fiveNinesMinutes} minutes'

- id: failover
  kind: figure
  lesson: L8.3
  front:
    de: Wie lange dauert ein Failover, vom Stromausfall bis zur ersten Antwort des Gastes?
    en: How long does a failover take, from the power cut until the guest responds again?
  back:
    de: Etwa {failoverMinutes} Minuten. Das meiste davon ist das Warten auf das Fencing.
    en: About {failoverMinutes} minutes. Most of that is the wait for fencing.

- id: worst-loss
  kind: figure
  lesson: L7.2
  front:
    de: Wie groß ist der Datenverlust höchstens, solange jede Replikation gelingt?
    en: What is the worst-case data loss as long as every replication run succeeds?
  back:
    de: Das Intervall plus die Dauer eines Laufs.
    en: The interval plus the duration of one run.

- id: silent-faults
  kind: figure
  lesson: L3.2
  front:
    de: Welche drei Fehler lösen keine Benachrichtigung aus, sodass Ihr eigenes Monitoring sie finden muss?
    en: Which three faults send no notification, so that your own monitoring has to find them?
  back:
    de: Ein ausgefallenes QDevice, ein ausgefallener Corosync-Link und ein Pool, der vollläuft.
    en: A failed QDevice, a failed Corosync link and a pool that is filling up.

- id: ram
  kind: figure
  lesson: L3.3
  front:
    de: Wie viel RAM dürfen die HA-Gäste in einem Cluster aus zwei gleichen Nodes belegen?
    en: How much RAM may the HA guests use in a cluster of two identical nodes?
  back:
    de: 'Zusammen nur so viel, wie auf einem Node neben Proxmox VE und dem ARC frei bleibt.'
    en: 'In total, only what one node has left after Proxmox VE and the ARC.'

- id: parity
  kind: figure
  lesson: L4.2
  front:
    de: Wie berechnet RAID 5 einen verlorenen Datenblock?
    en: How does RAID 5 calculate a lost data block?
  back:
    de: Als XOR aus der Parität und allen übrigen Datenblöcken des Stripes.
    en: As the XOR of the parity and all other data blocks in the stripe.

- id: ssd-choice
  kind: figure
  lesson: L4.4
  front:
    de: Auf welche zwei Eigenschaften achten Sie beim Kauf von SSDs für ZFS?
    en: Which two properties do you check when you buy SSDs for ZFS?
  back:
    de: Auf Power-Loss Protection (PLP) und genug Haltbarkeit, angegeben in Drive Writes per Day (DWPD).
    en: Power-loss protection (PLP), and enough endurance, given in drive writes per day (DWPD).

- id: vdev-loss
  kind: figure
  lesson: L5.5
  front:
    de: Ein Pool hat zwei Mirrors, und beide Disks des einen fallen aus. Was ist verloren?
    en: A pool has two mirrors, and both disks of one of them fail. What is lost?
  back:
    de: Der ganze Pool, denn kein vdev kann für ein anderes einspringen.
    en: The whole pool, because no vdev can stand in for another.

- id: txg
  kind: figure
  lesson: L5.2
  front:
    de: Wie lange sammelt ZFS asynchrone Schreibvorgänge standardmäßig in einer Transaktionsgruppe?
    en: By default, how long does ZFS collect asynchronous writes in one transaction group?
  back:
    de: Bis zu 5 Sekunden
    en: Up to 5 seconds

- id: padding
  kind: figure
  lesson: L6.1
  front:
    de: Worauf rundet RAIDZ die Zahl der Sektoren eines Blocks auf?
    en: What does RAIDZ round a block’s number of sectors up to?
  back:
    de: Bei RAIDZ1 auf ein Vielfaches von zwei, bei RAIDZ2 auf eines von drei.
    en: A multiple of two on RAIDZ1, and of three on RAIDZ2.

- id: fill
  kind: figure
  lesson: L6.3
  front:
    de: Bei welchem Füllstand eines Pools planen Sie die Erweiterung, und wann handeln Sie?
    en: At what pool usage do you plan an expansion, and when do you act?
  back:
    de: 'Faustregel: bei 80 % planen, bei 90 % handeln.'
    en: As a rule of thumb, plan at 80 % and act at 90 %.

- id: schedule
  kind: figure
  lesson: L7.2
  front:
    de: In welchem Abstand läuft ein Replikationsjob standardmäßig, und was ist der kürzeste?
    en: What are the default and the shortest interval of a replication job?
  back:
    de: Standard sind 15 Minuten, das Minimum ist eine Minute.
    en: The default is 15 minutes, and the minimum is one minute.

- id: ha-prerequisites
  kind: figure
  lesson: L7.5
  front:
    de: Welche zwei Dinge müssen erfüllt sein, bevor Sie einen Gast als HA-Ressource eintragen?
    en: Which two things must be in place before you add a guest as an HA resource?
  back:
    de: Alle seine Disks sind repliziert, und das QDevice arbeitet. HA prüft beides nicht.
    en: All its disks are replicated, and the QDevice works. HA checks neither.

- id: watchdog
  kind: figure
  lesson: L8.3
  front:
    de: Wie lange nach dem letzten Zurücksetzen startet der Watchdog einen Node neu?
    en: How long after its last update does the watchdog reset a node?
  back:
    de: Nach {watchdog} s
    en: After {watchdog} s

- id: lock
  kind: figure
  lesson: L8.3
  front:
    de: Nach welcher Zeit läuft der HA-Lock eines ausgefallenen Nodes ab?
    en: How long does the HA lock of a failed node take to expire?
  back:
    de: '{lock} s nach der letzten Erneuerung'
    en: '{lock} s after it was last renewed'

- id: ceph-size
  kind: figure
  lesson: L10.1
  front:
    de: Wie viele Kopien hält ein Ceph-Pool standardmäßig, und wie viele braucht er für I/O?
    en: By default, how many copies does a Ceph pool keep, and how many does it need for I/O?
  back:
    de: Er hält drei (`size`) und braucht zwei (`min_size`).
    en: It keeps three (`size`) and needs two (`min_size`).

- id: ceph-usable
  kind: figure
  lesson: L10.1
  front:
    de: Welcher Anteil der Rohkapazität bleibt bei Ceph mit `size 3` nutzbar?
    en: What share of the raw capacity is usable in Ceph with `size 3`?
  back:
    de: Ein Drittel, abzüglich der Reserve. Bei drei Nodes müssen die Daten auch mit einer Disk weniger je Node unter der Warnschwelle bleiben.
    en: One third, minus a reserve. With three nodes, the data must stay below the warning level even with one disk fewer per node.

- id: rule-of-three
  kind: figure
  lesson: L11.1
  front:
    de: Was beweist ein Jahr ohne Ausfall über Ihren Failover?
    en: What does a year without an outage prove about your failover?
  back:
    de: 'Nichts. Dass er funktioniert, zeigt erst ein Test: Sichern und replizieren Sie alle Gäste, ziehen Sie den Stecker und messen Sie Ausfallzeit und Datenverlust.'
    en: 'Nothing. Only a test shows that it works: back up and replicate all guests, pull the plug, and measure the downtime and the data loss.'
