- id: M9-Q1
  revision: 2
  type: single
  level: understand
  lesson: L9.1
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#quellen-nach-verlässlichkeit-ordnen'
    en: '#rank-your-sources'
  question:
    de: Vier Quellen widersprechen sich darin, welche Optionen ein Befehl auf Ihrem Node hat. Welcher folgen Sie?
    en: Four sources disagree about which options a command has on your node. Which one do you follow?
  options:
    - de: Der Manpage auf dem Node
      en: The man page on the node
      right: true
      why:
        de: Sie wurde mit genau der Version installiert, die Sie ausführen.
        en: It was installed with exactly the version that you are running.
    - de: Dem offiziellen Wiki des Herstellers
      en: The vendor’s official wiki
      why:
        de: Es beschreibt die neueste Version, die nicht Ihre sein muss.
        en: It describes the latest version, which may not be yours.
    - de: Der bestbewerteten Antwort im Forum
      en: The top-rated answer in the forum
      why:
        de: Bewertungen sagen nichts darüber, für welche Version die Antwort galt.
        en: Ratings do not tell you which version the answer was written for.
    - de: Dem neuesten Blogartikel
      en: The newest blog post
      why:
        de: Auch ein neuer Artikel kann eine andere Version meinen oder abgeschrieben sein.
        en: Even a recent post may be about another version or copied from elsewhere.

- id: M9-Q2
  revision: 2
  type: single
  level: understand
  topics: [changed-since-2022]
  lesson: L9.1
  source:
    title: Aaron Toponce, Install ZFS on Debian GNU/Linux
    url: https://web.archive.org/web/20230904234829/https://pthree.org/2012/04/17/install-zfs-on-debian-gnulinux/
  read:
    de: '#die-version-der-quelle-mit-ihrer-vergleichen'
    en: '#compare-the-sources-version-with-yours'
  question:
    de: Eine gute ZFS-Einführung von 2012 enthält diese vier Aussagen. Welche ist heute überholt?
    en: A good introduction to ZFS from 2012 makes these four statements. Which one is now out of date?
  options:
    - de: Ein Mirror-vdev lässt sich nie wieder entfernen.
      en: A mirror vdev can never be removed.
      right: true
      why:
        de: Seit Proxmox VE 6.0 geht das, sofern der Pool kein RAIDZ enthält.
        en: This has been possible since Proxmox VE 6.0, provided that the pool has no RAIDZ.
    - de: Aus einem RAIDZ1 lässt sich kein RAIDZ2 machen.
      en: A RAIDZ1 cannot be turned into a RAIDZ2.
      why:
        de: Das gilt weiterhin, auch die RAIDZ-Erweiterung ändert die Parität nicht.
        en: This is still true, as even RAIDZ expansion does not change the parity.
    - de: Der Verlust eines Daten-vdevs kostet den ganzen Pool.
      en: Losing one data vdev loses the pool.
      why:
        de: Das gilt weiterhin, denn Redundanz gibt es nur innerhalb eines vdevs.
        en: This is still true, because redundancy exists only within a vdev.
    - de: Ein Snapshot belegt anfangs kaum Platz.
      en: A new snapshot uses almost no space.
      why:
        de: Das gilt weiterhin, weil er alle Blöcke mit dem Dataset teilt. Nur ein Zvol ohne Thin Provisioning reserviert zusätzlich Platz.
        en: This is still true, because it shares all its blocks with the dataset. Only a zvol without thin provisioning reserves more space.

- id: M9-Q3
  revision: 3
  type: match
  level: remember
  lesson: L9.1
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#quellen-nach-verlässlichkeit-ordnen'
    en: '#rank-your-sources'
  question:
    de: Sie wollen vier Behauptungen auf Ihrem Node nachprüfen. Welche Manpage öffnen Sie jeweils?
    en: You want to verify four claims on your node. Which man page do you open for each?
  pairs:
    - left:
        de: „Ein RAIDZ lässt sich um eine Disk erweitern.“
        en: “A RAIDZ can be expanded by one disk.”
      right:
        de: '`zpool-attach`'
        en: '`zpool-attach`'
      why:
        de: Die Erweiterung hängt eine Disk an ein bestehendes vdev an.
        en: Expansion attaches a disk to an existing vdev.
    - left:
        de: „Man kann alle zehn Sekunden replizieren.“
        en: “You can replicate every ten seconds.”
      right:
        de: '`pvesr`'
        en: '`pvesr`'
      why:
        de: Sie beschreibt die Replikationsjobs und ihre Zeitpläne.
        en: It describes replication jobs and their schedules.
    - left:
        de: „Ein Node mit Gästen kann einem Cluster beitreten.“
        en: “A node with guests can join a cluster.”
      right:
        de: '`pvecm`'
        en: '`pvecm`'
      why:
        de: Sie behandelt den Cluster und damit auch den Beitritt eines Nodes.
        en: It covers the cluster, including how to add a node.
    - left:
        de: „Fencing braucht zusätzliche Hardware.“
        en: “Fencing needs extra hardware.”
      right:
        de: '`ha-manager`'
        en: '`ha-manager`'
      why:
        de: Fencing und Watchdog gehören zum HA-Manager von Proxmox VE.
        en: Fencing and the watchdog are part of the Proxmox VE HA manager.
  why:
    de: Die Manpage des zuständigen Programms beschreibt genau Ihre installierte Version.
    en: The man page of the program concerned describes exactly the version you have installed.

- id: M9-Q4
  revision: 3
  type: multiple
  level: understand
  lesson: L9.1
  source:
    title: 'Proxmox VE: Roadmap'
    url: https://pve.proxmox.com/wiki/Roadmap
  read:
    de: '#die-version-der-quelle-mit-ihrer-vergleichen'
    en: '#compare-the-sources-version-with-yours'
  question:
    de: Sie prüfen Ihr internes Wiki gegen Proxmox VE 9. Welche dieser Sätze können stehen bleiben?
    en: You are checking your internal wiki against Proxmox VE 9. Which of these statements can stay?
  options:
    - de: „Ein Node ohne Quorum startet keine Gäste.“
      en: “A node without quorum does not start guests.”
      right: true
      why:
        de: Ohne Mehrheit ist `/etc/pve` schreibgeschützt, und jeder Start wird abgelehnt.
        en: Without a majority, `/etc/pve` is read-only and every start is refused.
    - de: „RAIDZ lässt sich seit OpenZFS 2.2 erweitern.“
      en: “RAIDZ has been expandable since OpenZFS 2.2.”
      why:
        de: Die erste Version mit dieser Funktion ist OpenZFS 2.3.
        en: The first release with this feature is OpenZFS 2.3.
    - de: „Neue VM-Disks haben Blöcke von 8 KiB.“
      en: “New VM disks have blocks of 8 KiB.”
      why:
        de: Seit Proxmox VE 8.1 haben neue VM-Disks Blöcke von 16 KiB.
        en: Since Proxmox VE 8.1, new VM disks have blocks of 16 KiB.
    - de: „Mit zwei Nodes startet HA eine VM doppelt.“
      en: “With two nodes, HA starts a VM twice.”
      why:
        de: Nach einer Trennung hat keine Seite die Mehrheit, und HA startet gar nichts.
        en: After a split, neither side has a majority, so HA starts nothing at all.

- id: M9-Q5
  revision: 2
  type: read-output
  level: analyse
  topics: [changed-since-2022]
  template: attach-too-old
  lesson: L9.1
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#quellen-nach-verlässlichkeit-ordnen'
    en: '#rank-your-sources'
  question:
    de: Sie folgen einem Blogartikel, um ein RAIDZ zu erweitern, und erhalten diese Ausgabe. Woran liegt es?
    en: You follow a blog post to expand a RAIDZ and get this output. What is the reason?
  output: '{output}'
  options:
    - de: Diese ZFS-Version kann RAIDZ nicht erweitern.
      en: This ZFS version cannot expand a RAIDZ.
      right: true
      why:
        de: Installiert ist OpenZFS 2.2, die Erweiterung gibt es erst ab OpenZFS 2.3.
        en: OpenZFS 2.2 is installed, and expansion requires 2.3 or later.
    - de: Der richtige Befehl dafür ist `zpool add`.
      en: The right command for this is `zpool add`.
      why:
        de: '`add` stellt die Disk als eigenes vdev ohne Redundanz neben das RAIDZ.'
        en: '`add` would put the disk next to the RAIDZ as a vdev without redundancy.'
    - de: Statt des vdevs gehört eine seiner Disks in den Befehl.
      en: You must name one of the disks, not the vdev.
      why:
        de: Eine Disk nennen Sie nur bei Mirrors. Für RAIDZ ist der Name des vdevs richtig.
        en: You name a disk only for mirrors. For RAIDZ, the name of the vdev is correct.
    - de: Dem Befehl fehlt die Option `-f`.
      en: The command needs the option `-f`.
      why:
        de: '`-f` übergeht Warnungen, ersetzt aber keine fehlende Funktion.'
        en: '`-f` overrides warnings, but cannot supply a missing feature.'

- id: M9-Q7
  revision: 2
  type: single
  level: understand
  lesson: L9.1
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#mehr-als-ein-kapitel-lesen'
    en: '#read-more-than-one-chapter'
  question:
    de: Ein Berater zitiert aus dem Handbuch, HA brauche gemeinsamen Storage, und lehnt Ihren Entwurf mit ZFS-Replikation ab. Was entgegnen Sie?
    en: A consultant quotes the manual as saying that HA needs shared storage, and rejects your design with ZFS replication. What is your reply?
  options:
    - de: Replikation ist für HA erlaubt, kann aber Daten kosten.
      en: Replication is allowed for HA, but can lose data.
      right: true
      why:
        de: Das Kapitel zur Replikation lässt HA ausdrücklich zu und nennt den möglichen Datenverlust.
        en: The replication chapter explicitly allows HA and points out the possible data loss.
    - de: Replikation ist gleichwertig und verliert keine Daten.
      en: Replication is equivalent and loses no data.
      why:
        de: Sie ist asynchron, alles seit dem letzten Lauf geht verloren.
        en: It is asynchronous, so everything since the last run is lost.
    - de: Die Vorgabe gilt nur für Container.
      en: The rule applies only to containers.
      why:
        de: VMs und Container brauchen ihre Daten gleichermaßen auf dem anderen Node.
        en: VMs and containers both need their data on the other node.
    - de: HA kopiert die Disks beim Failover selbst.
      en: HA copies the disks itself during a failover.
      why:
        de: Von einem ausgefallenen Node lässt sich nichts mehr kopieren.
        en: Nothing can be copied from a node that has failed.

- id: M9-Q8
  revision: 2
  type: numeric
  level: apply
  template: percent-from-minutes
  lesson: L2.2
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#vom-prozentwert-zur-ausfallzeit'
    en: '#from-percentage-to-downtime'
  question:
    de: Ein Prospekt verspricht „99,99 %, also höchstens {minutes} Minuten Ausfall im Jahr“. Welcher Verfügbarkeit entsprechen diese Minuten wirklich, in Prozent auf zwei Nachkommastellen?
    en: A brochure promises “99.99 %, or at most {minutes} minutes of downtime a year”. What availability do those minutes really correspond to, in per cent to two decimal places?
  answer:
    value: '{answer}'
    unit: '%'
    tolerance: 0.004
  why:
    de: Ein Jahr hat 525.600 Minuten, die Verfügbarkeit ist also 1 − {minutes} / 525.600.
    en: A year has 525,600 minutes, so the availability is 1 − {minutes} / 525,600.
  errors:
    - value: 99.99
      why:
        de: Das ist die Zahl aus dem Prospekt. Sie erlaubt nur knapp 53 Minuten.
        en: That is the brochure’s figure, which allows just under 53 minutes.

- id: M9-Q9
  type: single
  level: understand
  lesson: L9.1
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#quellen-nach-verlässlichkeit-ordnen'
    en: '#rank-your-sources'
  question:
    de: Zwanzig Blogs nennen wortgleich denselben Grenzwert für ZFS, keiner mit Quelle oder Version. Wie belastbar ist die Angabe?
    en: Twenty blogs give the same ZFS limit in the same words, and none names a source or version. How reliable is the figure?
  options:
    - de: Sie zählt wie eine einzige ungeprüfte Quelle.
      en: It counts as a single unverified source.
      right: true
      why:
        de: Seiten, die voneinander abschreiben, bleiben eine Quelle. Prüfen Sie deshalb die Manpage.
        en: Pages that copy each other are still one source, so check the man page.
    - de: Sie ist durch zwanzig Autoren bestätigt.
      en: It has been confirmed by twenty authors.
      why:
        de: Eine Kopie bestätigt nichts, solange niemand selbst nachgemessen hat.
        en: A copy confirms nothing unless someone has checked for themselves.
    - de: Sie gilt, wenn der jüngste Artikel von diesem Jahr ist.
      en: It holds if the latest post is from this year.
      why:
        de: Ein neues Datum macht einen abgeschriebenen Satz nicht aktuell.
        en: A recent date does not make a copied statement current.
    - de: Sie ist ohne Quelle sicher falsch.
      en: It is certainly wrong.
      why:
        de: Sie kann stimmen oder früher gestimmt haben. Sie ist nur unbelegt.
        en: It may be true, or may once have been. It is simply unsupported.

- id: M9-Q10
  type: single
  level: apply
  topics: [changed-since-2022]
  lesson: L9.1
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#die-version-der-quelle-mit-ihrer-vergleichen'
    en: '#compare-the-sources-version-with-yours'
  question:
    de: Das offizielle Wiki zeigt `ha-manager rules add`, doch Ihr Node mit Proxmox VE 8.4 kennt den Befehl nicht. Was ist die Erklärung?
    en: The official wiki shows `ha-manager rules add`, but your node with Proxmox VE 8.4 does not know the command. What is the explanation?
  options:
    - de: Das Wiki beschreibt eine neuere Version als Ihre.
      en: The wiki describes a newer version than yours.
      right: true
      why:
        de: HA-Regeln kamen mit Version 9. Davor verwenden Sie noch HA-Gruppen.
        en: HA rules arrived in version 9. On 8.4, you still use HA groups.
    - de: Der Befehl läuft nur auf dem HA-Master.
      en: The command runs only on the HA master.
      why:
        de: HA lässt sich von jedem Node mit Quorum aus konfigurieren.
        en: You can configure HA from any node that has quorum.
    - de: Der Befehl setzt eine Subscription voraus.
      en: The command requires a subscription.
      why:
        de: Eine Subscription schaltet keine Funktionen frei, sie bringt Support und ein Repository.
        en: A subscription unlocks no features. It provides support and a package repository.
    - de: Das Wiki zeigt einen veralteten Befehl.
      en: The wiki shows an obsolete command.
      why:
        de: Es ist umgekehrt, denn die Regeln haben die Gruppen abgelöst.
        en: It is the other way round, because rules have replaced groups.

- id: M9-Q11
  type: single
  level: apply
  topics: [changed-since-2022]
  lesson: L9.1
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#die-version-der-quelle-mit-ihrer-vergleichen'
    en: '#compare-the-sources-version-with-yours'
  question:
    de: Laut `pveversion` läuft auf Ihrem Node Proxmox VE 8.4. Welche Aussage stimmt für diesen Node?
    en: '`pveversion` shows that your node runs Proxmox VE 8.4. Which statement is true for this node?'
  options:
    - de: Ein RAIDZ bekommt keine weiteren Disks.
      en: A RAIDZ cannot get more disks.
      right: true
      why:
        de: Das änderte sich erst mit Proxmox VE 9.0, der alte Rat gilt hier also noch.
        en: That changed only in Proxmox VE 9.0, so the old advice still applies here.
    - de: Kein vdev lässt sich entfernen.
      en: No vdev can be removed.
      why:
        de: Seit Proxmox VE 6.0 geht das in einem Pool ohne RAIDZ.
        en: Since Proxmox VE 6.0, you can remove one from a pool without RAIDZ.
    - de: Neue VM-Disks haben Blöcke von 8 KiB.
      en: New VM disks have blocks of 8 KiB.
      why:
        de: Seit Proxmox VE 8.1 haben neue Disks Blöcke von 16 KiB.
        en: New ones have had blocks of 16 KiB since Proxmox VE 8.1.
    - de: HA-Regeln wählen den Node eines Gastes.
      en: HA rules choose a guest’s node.
      why:
        de: HA-Regeln kamen mit Proxmox VE 9.0. Dieser Node verwendet noch HA-Gruppen.
        en: HA rules arrived in Proxmox VE 9.0. This node still uses HA groups.
