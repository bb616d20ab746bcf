- id: M6-Q1
  type: numeric
  lesson: L6.1
  slide: 10
  source:
    title: 'OpenZFS: module/zfs/vdev_raidz.c, spa_misc.c'
  read:
    de: '#raidz-jeder-block-für-sich'
    en: '#raidz-each-block-for-itself'
  question:
    de: 'RAIDZ2 mit 6 Platten, ashift 12, ein 8-KiB-Block: belegter Platz?'
    en: 'RAIDZ2 with 6 disks, ashift 12, one 8 KiB block: allocated space?'
  answer: { value: 24, unit: KiB, tolerance: 0 }
  why:
    de: 2 Sektoren Daten + 2 Parität = 4, aufgerundet auf ein Vielfaches von 3 sind 6 Sektoren zu 4 KiB.
    en: 2 sectors of data + 2 of parity = 4, rounded up to a multiple of 3 makes 6 sectors of 4 KiB.
  errors:
    - value: 16
      why:
        de: 'Das Padding fehlt: 4 Sektoren sind kein Vielfaches von 3. Das Handbuch von Proxmox VE vereinfacht genau so.'
        en: 'The padding is missing: 4 sectors are not a multiple of 3. The Proxmox VE manual simplifies in just this way.'
    - value: 12
      why:
        de: '8 KiB durch zwei Drittel: So sähe es aus, wenn der Block alle vier Datenplatten füllte. Er hat aber nur zwei Sektoren und trotzdem zwei Parität.'
        en: '8 KiB over two thirds: that is how it would be if the block filled all four data disks. But it has two sectors only, and two of parity all the same.'

- id: M6-Q2
  type: numeric
  lesson: L6.1
  slide: 10
  source:
    title: 'OpenZFS: module/zfs/vdev_raidz.c, spa_misc.c'
  read:
    de: '#die-blockgröße-entscheidet'
    en: '#the-block-size-decides'
  question:
    de: 'RAIDZ1 mit 4 Platten, 16K-Zvol, ashift 12: Effizienz?'
    en: 'RAIDZ1 with 4 disks, 16K zvol, ashift 12: efficiency?'
  answer: { value: 66.7, unit: '%', tolerance: 0.2 }
  why:
    de: 'Vier Sektoren Daten brauchen auf drei Datenplatten zwei Zeilen und damit zwei Sektoren Parität: 4 von 6.'
    en: 'Four sectors of data need two rows on three data disks, and so two sectors of parity: 4 out of 6.'
  errors:
    - value: 75
      why:
        de: 3 von 4 gilt annähernd nur für große Blöcke. Die zweite Zeile dieses Blocks trägt einen einzigen Datensektor und doch eine ganze Parität.
        en: 3 out of 4 is about right for large blocks only. The second row of this block carries a single data sector and yet a whole parity sector.

- id: M6-Q3
  type: numeric
  lesson: L6.1
  slide: 10
  source:
    title: 'OpenZFS: module/zfs/vdev_raidz.c, spa_misc.c'
  read:
    de: '#durchgerechnet-drei-entwürfe'
    en: '#worked-through-three-designs'
  question:
    de: '6 × 4 TB als RAIDZ2 (128K-Blöcke): Nutzkapazität nach Slop?'
    en: '6 × 4 TB as RAIDZ2 (128K blocks): usable capacity after slop?'
  answer: { value: 14.4, unit: TiB, tolerance: 0.15 }
  why:
    de: 24 TB = 21,83 TiB · 341/512 = 14,54 − 0,125 TiB.
    en: 24 TB = 21.83 TiB · 341/512 = 14.54 − 0.125 TiB.
  errors:
    - value: 16
      why:
        de: 'Das sind TB: zwei Drittel von 24. In TiB sind es 14,55, und der Slop fehlt noch.'
        en: 'That is TB: two thirds of 24. In TiB it is 14.55, and the slop is still missing.'
    - value: 14.09
      why:
        de: Hier ist ein volles Zweiunddreißigstel abgezogen. Der Slop ist aber auf 128 GiB begrenzt.
        en: A whole thirty-second has been taken off here. But the slop is capped at 128 GiB.

- id: M6-Q4
  type: numeric
  lesson: L6.1
  slide: 10
  source:
    title: 'OpenZFS: module/zfs/vdev_raidz.c, spa_misc.c'
  read:
    de: '#slop'
    en: '#slop'
  question:
    de: Slop-Reserve eines Pools mit 100 TiB?
    en: Slop reserve of a 100 TiB pool?
  answer: { value: 128, unit: GiB, tolerance: 1 }
  why:
    de: Ein Zweiunddreißigstel wären 3.200 GiB; die Obergrenze von 128 GiB greift schon ab 4 TiB.
    en: One thirty-second would be 3,200 GiB; the cap of 128 GiB takes effect from 4 TiB on.
  errors:
    - value: 3200
      why:
        de: Das ist ein Zweiunddreißigstel ohne die Obergrenze, die es seit 2021 gibt.
        en: That is one thirty-second without the cap, which has existed since 2021.

- id: M6-Q5
  type: single
  lesson: L6.2
  slide: 10
  source:
    title: 'OpenZFS: Workload Tuning'
    url: https://openzfs.github.io/openzfs-docs/Performance%20and%20Tuning/Workload%20Tuning.html
  read:
    de: '#woher-die-achtzig-kommt'
    en: '#where-the-eighty-comes-from'
  question:
    de: Woher stammt die 80-%-Regel?
    en: Where does the 80 % rule come from?
  options:
    - right: true
      de: Erfahrungswert; im Code steht 4 % frei je Metaslab
      en: rule of thumb; the code has 4 % free per metaslab
      why:
        de: 'Sie stammt aus älteren Anleitungen und meint den Betrieb. Der Allocator wechselt je Metaslab bei 4 % frei, und die Dokumentation rät zu mehr als 10 %.'
        en: 'It comes from older guides and means operation. The allocator changes per metaslab at 4 % free, and the documentation recommends more than 10 %.'
    - de: '`zfs_full_threshold = 80`'
      en: '`zfs_full_threshold = 80`'
      why:
        de: Einen solchen Parameter gibt es nicht; keine Konstante im Code hat diesen Wert. Der echte heißt `metaslab_df_free_pct` und steht auf 4.
        en: There is no such parameter; no constant in the code has that value. The real one is `metaslab_df_free_pct`, and it is 4.
    - de: ab 80 % wird der Pool schreibgeschützt
      en: pool becomes read-only at 80 %
      why:
        de: Schreiben geht, bis nur noch der Slop übrig ist; dann kommt ENOSPC, und der Pool bleibt `ONLINE`.
        en: Writing works until only the slop is left; then comes ENOSPC, and the pool stays `ONLINE`.
    - de: PVE sperrt ab 80 %
      en: PVE blocks at 80 %
      why:
        de: Proxmox VE zeigt die Belegung an und lässt Sie gewähren.
        en: Proxmox VE displays the usage and lets you carry on.

- id: M6-Q6
  type: single
  lesson: L6.2
  slide: 10
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#was-frag-misst'
    en: '#what-frag-measures'
  question:
    de: FRAG 50 % bedeutet …
    en: FRAG 50 % means …
  options:
    - right: true
      de: freie Segmente liegen typischerweise in der Größenordnung 512 KiB
      en: free segments are typically in the order of 512 KiB
      why:
        de: 'FRAG ist ein Index aus der Größenverteilung der freien Stücke: 64 steht für 128 KiB, 43 für 1 MiB, 50 liegt dazwischen.'
        en: 'FRAG is an index from the distribution of free segment sizes: 64 stands for 128 KiB, 43 for 1 MiB, and 50 lies in between.'
    - de: die Hälfte der Dateien ist fragmentiert
      en: half of the files are fragmented
      why:
        de: Über Dateien sagt FRAG nichts; es sieht nur die Lücken.
        en: FRAG says nothing about files; it only sees the gaps.
    - de: 50 % des Pools sind belegt
      en: 50 % of the pool is used
      why:
        de: Das stünde in der Spalte CAP. Auch ein fast leerer Pool kann fragmentiert sein.
        en: That would be in the column CAP. Even a nearly empty pool can be fragmented.
    - de: ein Scrub ist nötig
      en: a scrub is needed
      why:
        de: Ein Scrub liest und prüft. Er verschiebt nichts, und eine Defragmentierung hat ZFS nicht.
        en: A scrub reads and verifies. It moves nothing, and ZFS has no defragmentation.

- id: M6-Q7
  type: single
  lesson: L6.3
  slide: 10
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#raid-z-wächst-um-eine-platte'
    en: '#raid-z-grows-by-one-disk'
  question:
    de: Mit welchem Befehl wächst raidz1-0 um eine Platte (seit OpenZFS 2.3)?
    en: Which command grows raidz1-0 by one disk (since OpenZFS 2.3)?
  options:
    - right: true
      de: '`zpool attach tank raidz1-0 nvme-D`'
      en: '`zpool attach tank raidz1-0 nvme-D`'
      why:
        de: '`attach` mit dem Namen des vdevs als Ziel beginnt die Erweiterung.'
        en: '`attach` with the name of the vdev as its target starts the expansion.'
    - de: '`zpool add tank nvme-D`'
      en: '`zpool add tank nvme-D`'
      why:
        de: Das stellt die Platte als eigenes vdev ohne Redundanz daneben, neben RAID-Z unumkehrbar. Ohne `-f` lehnt ZFS es ab.
        en: That puts the disk beside it as a vdev of its own without redundancy, next to RAID-Z for good. Without `-f` ZFS refuses.
    - de: '`zpool replace tank nvme-D`'
      en: '`zpool replace tank nvme-D`'
      why:
        de: '`replace` tauscht eine vorhandene Platte aus; nvme-D gehört dem Pool noch gar nicht.'
        en: '`replace` swaps a disk that is there; nvme-D does not belong to the pool yet.'
    - de: '`zpool online -e tank nvme-D`'
      en: '`zpool online -e tank nvme-D`'
      why:
        de: '`online -e` nutzt den zusätzlichen Platz von Platten, die größer geworden sind. Eine neue bringt es nicht hinein.'
        en: '`online -e` uses the extra space of disks that have become larger. It does not bring in a new one.'

- id: M6-Q8
  type: multiple
  lesson: L6.3
  slide: 10
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#alte-blöcke-behalten-ihr-verhältnis'
    en: '#old-blocks-keep-their-ratio'
  question:
    de: Was gilt nach der Expansion von 5 auf 6 Platten (RAIDZ2)?
    en: What holds after expanding RAIDZ2 from 5 to 6 disks?
  options:
    - right: true
      de: alte Blöcke behalten 3:2
      en: old blocks keep 3:2
      why:
        de: Die Erweiterung verschiebt Sektoren und rechnet nichts neu; erst Neuschreiben ändert das Verhältnis.
        en: The expansion moves sectors and recomputes nothing; only rewriting changes the ratio.
    - right: true
      de: neue Blöcke haben bis zu 4:2
      en: new blocks have up to 4:2
      why:
        de: Was nach der Erweiterung geschrieben wird, nutzt die neue Breite, sofern der Block groß genug ist.
        en: Whatever is written after the expansion uses the new width, provided that the block is large enough.
    - right: true
      de: weiterhin zwei Ausfälle erlaubt
      en: still two failures tolerated
      why:
        de: 'Die Paritätsstufe liegt beim Anlegen fest: RAIDZ2 bleibt RAIDZ2.'
        en: 'The parity level is fixed at creation: RAIDZ2 stays RAIDZ2.'
    - de: die Platte lässt sich wieder entfernen
      en: the disk can be removed again
      why:
        de: Ein RAID-Z wächst nur. `detach` gilt nur für Mirrors, und `remove` verweigert.
        en: A RAID-Z only grows. `detach` is for mirrors only, and `remove` refuses.

- id: M6-Q9
  type: single
  lesson: L6.3
  slide: 10
  source:
    title: 'Proxmox VE: Roadmap'
    url: https://pve.proxmox.com/wiki/Roadmap
  read:
    de: '#raid-z-wächst-um-eine-platte'
    en: '#raid-z-grows-by-one-disk'
  question:
    de: Erste OpenZFS-Version mit RAID-Z-Expansion?
    en: First OpenZFS release with RAID-Z expansion?
  options:
    - right: true
      de: OpenZFS 2.3.0 (Januar 2025)
      en: OpenZFS 2.3.0 (January 2025)
      why:
        de: Erschienen am 13. Januar 2025. Proxmox VE 9.0 liefert OpenZFS 2.3.3.
        en: Released on 13 January 2025. Proxmox VE 9.0 ships OpenZFS 2.3.3.
    - de: OpenZFS 2.2.0 (Oktober 2023)
      en: OpenZFS 2.2.0 (October 2023)
      why:
        de: 'Knapp verpasst: Der Code kam am 8. November 2023 in den Entwicklungszweig, vier Wochen nach diesem Release.'
        en: 'Missed by a little: the code was merged into the development branch on 8 November 2023, four weeks after this release.'
    - de: OpenZFS 0.8.0 (Mai 2019)
      en: OpenZFS 0.8.0 (May 2019)
      why:
        de: 'Diese Version brachte das Gegenteil: das Entfernen von Mirrors und einzelnen Platten.'
        en: 'This release brought the opposite: removing mirrors and single disks.'
    - de: OpenZFS 2.1.0 (Juli 2021)
      en: OpenZFS 2.1.0 (July 2021)
      why:
        de: Diese Version brachte dRAID, ein anderes Layout mit verteilter Reserve.
        en: This release brought dRAID, a different layout with a distributed spare.

- id: M6-Q10
  type: read-output
  lesson: L6.4
  slide: 10
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#die-bedingungen'
    en: '#the-conditions'
  question:
    de: Wahrscheinlichster Grund in einem Pool aus raidz2-0 und mirror-1?
    en: Most likely reason in a pool of raidz2-0 and mirror-1?
  output: |2-
    # zpool remove tank mirror-1
    cannot remove mirror-1: invalid config; all top-level vdevs must have the same sector size and not be raidz.
  options:
    - right: true
      de: ein RAID-Z-vdev im Pool verbietet jedes Entfernen
      en: a raidz vdev in the pool forbids any removal
      why:
        de: Die Bedingung gilt für alle vdevs der obersten Ebene, nicht nur für den genannten. Allein unter Mirrors dürfte er gehen.
        en: The condition applies to all vdevs at the top level, not only to the one named. Among mirrors alone it might go.
    - de: mirror-1 ist zu voll
      en: mirror-1 is too full
      why:
        de: Fasste der Rest seinen Inhalt nicht, hieße die Meldung `out of space`.
        en: If the rest could not hold its contents, the message would be `out of space`.
    - de: '`device_removal` fehlt'
      en: '`device_removal` missing'
      why:
        de: Ein fehlendes Feature meldet ZFS als nicht unterstützten Vorgang; hier beanstandet es die Zusammensetzung des Pools.
        en: ZFS reports a missing feature as an unsupported operation; here it objects to the make-up of the pool.
    - de: ein Scrub läuft
      en: a scrub is running
      why:
        de: Von einem Scrub sagt die Meldung nichts; sie spricht von Sektorgröße und raidz.
        en: The message says nothing about a scrub; it speaks of sector size and raidz.

- id: M6-Q11
  type: single
  lesson: L6.4
  slide: 10
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#der-umweg'
    en: '#the-detour'
  question:
    de: 4 Platten RAIDZ1 sollen künftig zwei beliebige Ausfälle vertragen. Weg?
    en: 4-disk RAIDZ1 shall tolerate any two failures. How?
  options:
    - right: true
      de: neuer Pool und `zfs send | recv`
      en: new pool and `zfs send | recv`
      why:
        de: Die Paritätsstufe eines vdevs ist nicht änderbar. Also ein neuer Pool mit RAIDZ2 und ein Umzug.
        en: The parity level of a vdev cannot be changed. So it takes a new pool with RAIDZ2, and a move.
    - de: '`zpool attach` einer fünften Platte'
      en: '`zpool attach` of a fifth disk'
      why:
        de: Die fünfte Platte bringt Platz; es bleibt RAIDZ1 und bei einem Ausfall.
        en: The fifth disk brings space; it remains RAIDZ1 and one failure.
    - de: '`zpool set parity=2`'
      en: '`zpool set parity=2`'
      why:
        de: Eine solche Eigenschaft hat ein Pool nicht; die Parität gehört zum vdev und steht seit dem Anlegen fest.
        en: A pool has no such property; parity belongs to the vdev and is fixed at creation.
    - de: Hot Spare hinzufügen
      en: adding a hot spare
      why:
        de: Die Reserve springt nach dem ersten Ausfall ein. Fallen zwei zugleich aus, kommt sie zu spät.
        en: The spare steps in after the first failure. If two fail at once, it comes too late.

- id: M6-Q1
  revision: 2
  type: numeric
  level: apply
  topics: [padding]
  template: raidz-padding
  lesson: L6.1
  source:
    title: 'OpenZFS: module/zfs/vdev_raidz.c, spa_misc.c'
  read:
    de: '#kleine-blöcke-verschwenden-auf-raidz-platz'
    en: '#small-blocks-waste-space-on-raidz'
  question:
    de: Ein RAIDZ{level} aus {disks} Disks hat Sektoren von 4 KiB (`ashift=12`). Wie viel Platz belegt ein Block mit {block} KiB samt Parität und Padding?
    en: A RAIDZ{level} of {disks} disks has 4 KiB sectors (`ashift=12`). How much space does a block of {block} KiB take, including parity and padding?
  answer: { value: '{allocated}', unit: KiB, tolerance: 0 }
  why:
    de: Daten und Parität brauchen {data} + {parity} Sektoren. Aufgerundet auf ein Vielfaches von {multiple} sind das {sectors} Sektoren, also {allocated} KiB.
    en: Data and parity need {data} + {parity} sectors. Rounded up to a multiple of {multiple}, that is {sectors} sectors, or {allocated} KiB.
  errors:
    - value: '{unpadded}'
      why:
        de: 'Das Padding fehlt: RAIDZ{level} rundet die Sektoren auf ein Vielfaches von {multiple} auf.'
        en: 'That leaves out the padding: RAIDZ{level} rounds the sectors up to a multiple of {multiple}.'

- id: M6-Q2
  revision: 2
  type: numeric
  level: apply
  topics: [padding]
  template: raidz-efficiency
  lesson: L6.1
  source:
    title: 'OpenZFS: module/zfs/vdev_raidz.c, spa_misc.c'
  read:
    de: '#vm-disks-haben-kleine-blöcke'
    en: '#vm-disks-have-small-blocks'
  question:
    de: Ihre VM-Disks haben unkomprimierte Blöcke von {block} KiB und liegen auf einem RAIDZ{level} aus {disks} Disks mit `ashift=12`. Wie viel Prozent des belegten Platzes sind Daten?
    en: Your VM disks use uncompressed blocks of {block} KiB on a RAIDZ{level} of {disks} disks with `ashift=12`. What percentage of the allocated space is data?
  answer: { value: '{efficiency}', unit: '%', tolerance: 0.7 }
  why:
    de: 'Ein Block hat {data} Datensektoren und belegt mit Parität und Padding {sectors}: {data} / {sectors} ≈ {efficiency} %.'
    en: 'A block has {data} data sectors and takes {sectors} with parity and padding: {data} / {sectors} ≈ {efficiency} %.'
  errors:
    - value: '{ideal}'
      why:
        de: Diesen Wert erreichen nur große Blöcke. Jeder kleine Block bringt eigene Parität und Padding mit.
        en: Only large blocks reach that value. Every small block brings its own parity and padding.

- id: M6-Q4
  revision: 2
  type: numeric
  level: apply
  template: slop
  lesson: L6.1
  source:
    title: 'OpenZFS: module/zfs/vdev_raidz.c, spa_misc.c'
  read:
    de: '#die-kapazität-auf-dem-papier'
    en: '#capacity-on-paper'
  question:
    de: Sie planen einen Pool mit {size} TiB. Wie viele GiB hält ZFS davon höchstens als Reserve (Slop) zurück?
    en: You are planning a pool of {size} TiB. How many GiB of it does ZFS hold back as slop space, at most?
  answer: { value: '{answer}', unit: GiB, tolerance: 1 }
  why:
    de: Der Slop ist ein Zweiunddreißigstel des Pools, hier {share} GiB, aber nie mehr als 128 GiB.
    en: Slop space is one thirty-second of the pool, which is {share} GiB here, but never more than 128 GiB.

- id: M6-Q10
  revision: 2
  type: read-output
  level: analyse
  topics: [vdev-removal]
  template: remove-refused
  lesson: L6.4
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#die-bedingungen-für-zpool-remove'
    en: '#the-conditions-for-zpool-remove'
  question:
    de: Der fast leere Pool wurde mit `zpool create -f tank {vdevs}` angelegt. Warum scheitert dieser Befehl?
    en: The pool is almost empty and was created with `zpool create -f tank {vdevs}`. Why does this command fail?
  output: '{output}'
  options:
    - de: Ein RAIDZ im Pool verhindert das Entfernen.
      en: A RAIDZ in the pool blocks the removal.
      right: '{isRaidz}'
      why:
        de: Der Pool enthält ein RAIDZ, deshalb meldet ZFS `invalid config`. Ein RAIDZ sperrt auch das Entfernen der anderen vdevs.
        en: The pool contains a RAIDZ, so ZFS reports `invalid config`. A RAIDZ also prevents the other vdevs from being removed.
      whyNot:
        de: Dieser Pool enthält kein RAIDZ. Sonst würde ZFS `invalid config` melden.
        en: This pool contains no RAIDZ. If it did, ZFS would report `invalid config`.
    - de: Der Befehl nennt eine Disk statt eines vdevs.
      en: The command names a disk, not a vdev.
      right: '{isDisk}'
      why:
        de: Der Befehl nennt eine Disk in einem Mirror, deshalb meldet ZFS `operation not supported`. Eine solche Disk lösen Sie mit `zpool detach`.
        en: The command names a disk in a mirror, so ZFS reports `operation not supported`. To take such a disk out, use `zpool detach`.
      whyNot:
        de: Der Befehl nennt ein ganzes vdev. Bei einer Disk würde ZFS `operation not supported` melden.
        en: The command names a whole vdev. For a disk, ZFS would report `operation not supported`.
    - de: Es bliebe kein vdev für die Daten übrig.
      en: No vdev would be left to hold the data.
      right: '{isLast}'
      why:
        de: Der Mirror ist das einzige vdev. Deshalb meldet ZFS `out of space`, selbst wenn der Pool leer ist.
        en: The mirror is the only vdev, so ZFS reports `out of space`, even if the pool is empty.
      whyNot:
        de: Der Pool hat noch ein zweites vdev. Sonst würde ZFS `out of space` melden.
        en: The pool has a second vdev. If it did not, ZFS would report `out of space`.
    - de: Der Pool muss zum Entfernen erst exportiert werden.
      en: The pool has to be exported before removal.
      why:
        de: vdevs werden im laufenden Betrieb entfernt, der Pool bleibt dabei importiert.
        en: Removal happens while the pool is in use, so it stays imported.

- id: M6-Q16
  type: multiple
  level: analyse
  topics: [vdev-removal]
  lesson: L6.4
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#die-bedingungen-für-zpool-remove'
    en: '#the-conditions-for-zpool-remove'
  question:
    de: Ein Pool besteht aus `raidz2-0`, einem gespiegelten Special-vdev, einem SLOG, einem L2ARC und einem Hot Spare. Was davon können Sie mit `zpool remove` entfernen?
    en: A pool consists of `raidz2-0`, a mirrored special vdev, a SLOG, an L2ARC and a hot spare. Which of these can you take out with `zpool remove`?
  options:
    - de: Das SLOG
      en: The SLOG
      right: true
      why:
        de: Das ZIL wandert dann einfach zurück auf die übrigen Disks.
        en: The ZIL simply moves back to the other disks.
    - de: Den L2ARC
      en: The L2ARC
      right: true
      why:
        de: Er enthält nur Kopien, die nicht umziehen müssen.
        en: It holds only copies, which do not need to move anywhere.
    - de: Das Hot Spare
      en: The hot spare
      right: true
      why:
        de: Ein ungenutztes Spare enthält keine Daten des Pools.
        en: An unused spare holds none of the pool’s data.
    - de: Das Special-vdev
      en: The special vdev
      why:
        de: Seine Daten müssten umziehen, und das ist in Pools mit RAIDZ nicht möglich.
        en: Its data would have to move, which is not possible in a pool with RAIDZ.
    - de: Das vdev `raidz2-0`
      en: The vdev `raidz2-0`
      why:
        de: Ein RAIDZ lässt sich grundsätzlich nicht aus einem Pool entfernen.
        en: A RAIDZ can never be removed from a pool.

- id: M6-Q18
  type: single
  level: analyse
  topics: [padding]
  lesson: L6.1
  source:
    title: 'OpenZFS: module/zfs/vdev_raidz.c, spa_misc.c'
  read:
    de: '#vm-disks-haben-kleine-blöcke'
    en: '#vm-disks-have-small-blocks'
  question:
    de: Sie verschieben VM-Disks mit Blöcken von 8 KiB von einem Mirror auf ein RAIDZ2 aus acht Disks (`ashift=12`). Dort belegen sie laut `zfs list` mehr als das Doppelte. Was hilft?
    en: You move VM disks with 8 KiB blocks from a mirror to an eight-disk RAIDZ2 (`ashift=12`). According to `zfs list`, they now use more than twice the space. What helps?
  options:
    - de: Die VM-Disks mit einer größeren `volblocksize` neu anlegen
      en: Recreating the VM disks with a larger `volblocksize`
      right: true
      why:
        de: Größere Blöcke verteilen Parität und Padding auf mehr Datensektoren.
        en: Larger blocks spread the parity and padding over more data sectors.
    - de: Die `recordsize` des ganzen Pools auf 1 MiB erhöhen
      en: Raising the `recordsize` of the whole pool to 1 MiB
      why:
        de: '`recordsize` gilt für Dateisysteme, VM-Disks sind aber zvols.'
        en: '`recordsize` applies to file systems, but VM disks are zvols.'
    - de: Das RAIDZ2 um zwei weitere Disks verbreitern
      en: Widening the RAIDZ2 by two more disks
      why:
        de: Ein Block mit 8 KiB belegt bei jeder Breite sechs Sektoren.
        en: An 8 KiB block takes six sectors at any width.
    - de: Die Disks mit `zfs rewrite` neu schreiben
      en: Rewriting the disks with `zfs rewrite`
      why:
        de: Der Befehl wirkt nur auf Dateien, VM-Disks sind aber zvols. Die Blockgröße ändert er ohnehin nicht.
        en: The command works only on files, but VM disks are zvols. It never changes the block size anyway.
