title: Eine Boot-Disk tauschen
intro: PMX1 bootet von einem ZFS-Spiegel, und eine seiner beiden Disks ist ausgefallen. Eine neue Disk mit der Seriennummer SSD960-103 steckt bereits in einem freien Schacht.
steps:
  check:
    title: Die intakte Disk finden
    task: Lesen Sie den Zustand von `rpool` auf PMX1 und sehen Sie mit `proxmox-boot-tool status` nach, wie der Node bootet.
    hints:
      - "Auf PMX1: `zpool status rpool`, dann `proxmox-boot-tool status`"
    questions:
      healthy:
        question: Von welcher Disk kopieren Sie die Partitionstabelle?
        options:
          first: SSD960-101
          second: SSD960-102
          third: SSD960-103
        why: Diese Disk von `rpool` ist noch `ONLINE`.
  partition:
    title: Die Partitionstabelle kopieren
    task: Kopieren Sie die Partitionstabelle der intakten Disk mit `sgdisk QUELLE -R ZIEL` auf die neue Disk. Geben Sie der Kopie dann mit `sgdisk -G ZIEL` eigene IDs.
    hints:
      - Die Disk hinter `-R` wird überschrieben.
      - "Auf PMX1: `sgdisk /dev/disk/by-id/ata-SSD960-101 -R /dev/disk/by-id/ata-SSD960-103`, dann `sgdisk -G /dev/disk/by-id/ata-SSD960-103`"
    done: Die neue Disk hat dieselben drei Partitionen. Die zweite ist für den Bootloader, die dritte für ZFS.
  resilver:
    title: Die ZFS-Partition ersetzen
    task: Ersetzen Sie das ausgefallene Mitglied von `rpool` durch die dritte Partition der neuen Disk und warten Sie das Resilver ab.
    hints:
      - Geben Sie die Partition an, nicht die ganze Disk. Sonst bleibt kein Platz für den Bootloader.
      - "Auf PMX1: `zpool replace -f rpool ata-SSD960-102-part3 /dev/disk/by-id/ata-SSD960-103-part3`, dann `zpool wait -t resilver rpool`"
    done: Der Pool ist wieder redundant. Ein Resilver kopiert aber nicht den Bootloader, den der Node zum Booten von der neuen Disk braucht.
  boot:
    title: Den Bootloader installieren
    task: Richten Sie die zweite Partition der neuen Disk mit `proxmox-boot-tool format` und `proxmox-boot-tool init` ein.
    hints:
      - "Auf PMX1: `proxmox-boot-tool format /dev/disk/by-id/ata-SSD960-103-part2`, `proxmox-boot-tool init /dev/disk/by-id/ata-SSD960-103-part2`, dann `proxmox-boot-tool status`"
    done: PMX1 kann jetzt von beiden Disks booten.
names:
  node:
    label: Node des Pools
    hint: Wie im Baum der Weboberfläche
  pool:
    label: Boot-Pool
    hint: Der Installer nennt ihn rpool
  old:
    label: Alte Partition
    hint: Name oder lange Nummer im Pool-Status
  healthy:
    label: Intakte Disk
    hint: Ihr Name in /dev/disk/by-id, ohne -part3
  new:
    label: Neue Disk
    hint: Ihr Name in /dev/disk/by-id
  guest:
    label: Gast-ID
    hint: Ein Gast nach dem anderen
  stopped:
    label: ID des gestoppten Gasts
  ct:
    label: Container-ID
    hint: Ein Container nach dem anderen
  replica:
    label: Ziel-Node
    hint: Der Node mit dem Replikat des Gasts
  state:
    label: Notierter Status
    hint: Entweder started oder stopped
variants:
  no-hot-swap: { label: 'Kein Hot-Swap, zwei Nodes ohne QDevice' }
  no-bay: { label: Kein freier Schacht }
  vanished: { label: 'Tote Disk, die nicht mehr aufgeführt wird' }
  resilver-running: { label: 'Resilver, das noch läuft' }
  used-disk: { label: 'Neue Disk, die nicht leer ist' }
  single-disk: { label: Pool ohne Redundanz }
  single-disk-no-bay: { label: Weder Redundanz noch freier Schacht }
  grub: { label: GRUB über proxmox-boot-tool }
  smaller-disk: { label: 'Neue Disk, die kleiner ist' }
  plain-grub: { label: GRUB ohne proxmox-boot-tool }
  fourth-partition: { label: Boot-Disks mit vierter Partition }
  swapped-disks: { label: Intakte und neue Disk verwechselt }
  lvm-root: { label: System auf LVM }
  raidz2-named-rpool: { label: RAIDZ2 aus ganzen Disks namens rpool }
