# The modules and lessons in reading order. See docs/authoring/lessons.md.
modules:
  - id: M0
    slug: getting-started
    slides: 1–4
    placement: [M0-Q2, M0-Q4, M0-Q5, M0-Q9, M0-Q10, M0-Q12]
    title:
      de: RTO und RPO
      en: RTO and RPO
    deed:
      de: Sie wetten auf die Folgen eines Stromausfalls und leiten daraus RTO und RPO ab.
      en: You bet on the outcome of a power cut and turn it into an RTO and an RPO.
    question:
      de: Wie lange darf Ihr wichtigster Dienst ausfallen?
      en: How long may your most important service be down?
    takeaways:
      - de: Die **RTO** begrenzt die Ausfallzeit, die **RPO** den Datenverlust.
        en: The **RTO** limits downtime, and the **RPO** limits data loss.
      - de: Ein **Failover** braucht Erkennung, Quorum, Fencing und Platz für den Neustart.
        en: A **failover** needs detection, quorum, fencing and a place to restart.
      - de: Gegen zerstörte Daten hilft nur ein **Backup**, mit eigener RTO und RPO.
        en: Destroyed data needs a **backup**, which has its own RTO and RPO.
    lessons:
      - id: L0.1
        slug: arriving
        replaces: [{ id: L0.2, page: getting-started/route-map }]
        title:
          de: 'RTO und RPO: Was Sie zusagen können'
          en: 'RTO and RPO: what you can promise'

  - id: M1
    slug: clustering
    slides: '5'
    placement: [M1-Q1, M1-Q2, M1-Q5, M1-Q10, M1-Q11, M1-Q17, M1-Q20, M1-Q23]
    title:
      de: 'Clustering: die Vorteile'
      en: 'Clustering: the benefits'
    deed:
      de: Sie bauen aus zwei Servern einen Cluster, migrieren eine laufende VM und erleben einen Quorumverlust.
      en: You turn two servers into a cluster, migrate a running VM and see what happens without quorum.
    question:
      de: Was geschieht bei Ihnen mit den VMs, wenn ein Server gewartet wird?
      en: What happens to your VMs when a server needs maintenance?
    takeaways:
      - de: '**Corosync** und **pmxcfs** halten die Konfiguration auf allen Nodes gleich.'
        en: '**Corosync** and **pmxcfs** keep the configuration identical on every node.'
      - de: Eine **Live-Migration** hält die VM nur kurz an, wenn das Netz schnell genug ist.
        en: A **live migration** pauses the VM only briefly if the network is fast enough.
      - de: '**Quorum** heißt mehr als die Hälfte der Stimmen. Zwei Nodes brauchen eine dritte.'
        en: '**Quorum** is more than half of the votes. Two nodes need a third one.'
      - de: Clusterweit gilt nur, was in **/etc/pve** steht.
        en: Only what is stored in **/etc/pve** applies to the whole cluster.
    lessons:
      - id: L1.1
        slug: what-a-cluster-is
        core: true
        gives: server
        title:
          de: Was ein Cluster bringt
          en: What a cluster gives you
      - id: L1.2
        slug: live-migration
        core: true
        title:
          de: Live-Migration
          en: Live migration
      - id: L1.3
        slug: quorum
        core: true
        gives: heartbeat
        title:
          de: 'Quorum: Nur die Mehrheit darf handeln'
          en: 'Quorum: only the majority may act'
      - id: L1.4
        slug: central-management
        title:
          de: Was ein Cluster teilt und was nicht
          en: What a cluster shares, and what it does not

  - id: M2
    slug: availability
    slides: '6'
    placement: [M2-Q1, M2-Q2, M2-Q4, M2-Q13, M2-Q14, M2-Q15]
    title:
      de: 'Hochverfügbarkeit: die Definition'
      en: 'High availability: the definition'
    deed:
      de: Sie rechnen Verfügbarkeit in Ausfallzeit um und finden das schwächste Glied eines Dienstes.
      en: You convert availability into downtime and find the weakest link of a service.
    question:
      de: Welche Verfügbarkeit hat man Ihnen schon zugesagt, und für welchen Zeitraum?
      en: What availability have you been promised, and over what period?
    takeaways:
      - de: '**Schnellere Wiederherstellung** ist meist billiger als bessere Hardware.'
        en: '**Faster recovery** is usually cheaper than better hardware.'
      - de: Jede weitere **Neun** teilt die erlaubte Ausfallzeit durch zehn.
        en: Each extra **nine** divides the permitted downtime by ten.
      - de: Ein Dienst ist weniger verfügbar als sein **schwächstes Teil**.
        en: A service is less available than its **weakest part**.
      - de: '**Redundanz** hilft nur, solange keine gemeinsame Ursache beide Seiten trifft.'
        en: '**Redundancy** helps only as long as no common cause affects both sides.'
    lessons:
      - id: L2.1
        slug: formula
        core: true
        title:
          de: Verfügbarkeit berechnen
          en: Calculating availability
      - id: L2.2
        slug: table
        core: true
        title:
          de: Neunen und Ausfallzeit
          en: Nines and downtime
      - id: L2.3
        slug: series-parallel
        title:
          de: Verfügbarkeit eines ganzen Dienstes
          en: Availability of a whole service

  - id: M3
    slug: stages
    slides: '7'
    placement: [M3-Q2, M3-Q8, M3-Q12, M3-Q17, M3-Q19, M3-Q21]
    title:
      de: Ausbaustufen mit Proxmox VE
      en: Architectures with Proxmox VE
    deed:
      de: Sie vergleichen drei Architekturen bei denselben Ausfällen und wählen die passende aus.
      en: You compare three architectures under the same faults and choose the one that fits.
    question:
      de: Welche Komponente gibt es in Ihrem Serverraum nur einmal?
      en: Which component in your server room has no spare?
    takeaways:
      - de: 'Ein zweiter Server genügt nicht: Auch **Strom, Netz und Quorum** brauchen eine Reserve.'
        en: 'A second server is only the start: **power, network and quorum** need redundancy too.'
      - de: Einen Fehler fängt ein Cluster meist unbemerkt ab. **Überwachen** Sie ihn, bevor der zweite kommt.
        en: A cluster absorbs one fault unnoticed. **Monitor** it, or the second will be costly.
      - de: Wählen Sie die **einfachste Stufe**, die RTO und RPO einhält.
        en: Choose the **simplest architecture** that meets your RTO and RPO.
      - de: 'Halten Sie Platz für die Gäste eines Nodes frei: **N+1**.'
        en: 'Leave room for the guests of one failed node: **N+1**.'
    lessons:
      - id: L3.1
        slug: three-stages
        core: true
        title:
          de: Single Node, Dual Node, Ceph
          en: Single node, dual node, Ceph
      - id: L3.2
        slug: same-faults
        title:
          de: Unbemerkte Fehler und Alarme
          en: Unnoticed faults and alerts
      - id: L3.3
        slug: choosing
        title:
          de: Die passende Stufe wählen und auslegen
          en: Choosing and sizing an architecture

  - id: M4
    slug: raid
    slides: '8'
    placement: [M4-Q1, M4-Q9, M4-Q11, M4-Q13, M4-Q14, M4-Q17]
    title:
      de: Probleme traditioneller RAID-Storages
      en: Where traditional RAID falls short
    deed:
      de: Sie verfälschen Daten, ohne dass RAID es merkt, rechnen einen Rebuild von Hand nach und wählen Hardware für ZFS aus.
      en: You corrupt data without RAID noticing, work out a rebuild by hand and choose hardware for ZFS.
    question:
      de: Woran würden Sie merken, dass Ihr RAID falsche Daten liefert?
      en: How would you notice that your RAID returns wrong data?
    takeaways:
      - de: Nur eine getrennt gespeicherte **Prüfsumme** zeigt, welche Kopie stimmt.
        en: Only a **checksum** stored elsewhere shows which copy is right.
      - de: Ein Stromausfall zwischen Daten und Parität hinterlässt ein **Write Hole**.
        en: A power cut between data and parity leaves a **write hole**.
      - de: Ein Lesefehler beim **Rebuild** kann das Array kosten, bei ZFS nur eine Datei.
        en: A read error in a **rebuild** can cost the array, but with ZFS only a file.
      - de: Geben Sie ZFS einen **HBA** und SSDs mit **Power-Loss Protection**.
        en: Give ZFS an **HBA** and SSDs with **power-loss protection**.
    lessons:
      - id: L4.1
        slug: silent-corruption
        core: true
        title:
          de: RAID und Silent Data Corruption
          en: RAID and silent data corruption
      - id: L4.2
        slug: write-hole
        replaces: [{ id: L4.3, page: raid/rebuild }]
        title:
          de: 'RAID-Rebuild: Write Hole und Lesefehler'
          en: 'Rebuilding a RAID: write hole and read errors'
      - id: L4.4
        slug: layers
        title:
          de: 'Hardware für ZFS: HBA, SSDs und ECC'
          en: 'Hardware for ZFS: HBA, SSDs and ECC'

  - id: M5
    slug: zfs
    slides: '9'
    placement: [M5-Q1, M5-Q2, M5-Q6, M5-Q10, M5-Q16, M5-Q17, M5-Q19, M5-Q20, M5-Q21, M5-Q23]
    title:
      de: 'ZFS: Funktionen'
      en: 'ZFS: features'
    deed:
      de: Sie lassen ZFS beschädigte Daten reparieren, ziehen mitten im Schreiben den Stecker und übertragen Snapshots inkrementell.
      en: You watch ZFS repair damaged data, pull the plug in the middle of a write and send incremental snapshots.
    question:
      de: Wer setzt ZFS schon ein, und wofür?
      en: Who already uses ZFS, and what for?
    takeaways:
      - de: '**Prüfsummen** erkennen Fehler. Reparieren kann ZFS sie nur mit Redundanz.'
        en: '**Checksums** detect errors, but ZFS needs redundancy to repair them.'
      - de: '**Copy-on-Write** hält den Pool auch bei einem Stromausfall konsistent.'
        en: '**Copy-on-write** keeps the pool consistent through a power cut.'
      - de: '**Snapshots** teilen sich Blöcke. Repliziert werden nur die neuen.'
        en: '**Snapshots** share blocks, and only new blocks are replicated.'
      - de: Begrenzen Sie den **ARC** und setzen Sie wachsenden Datasets eine **Quota**.
        en: Limit the **ARC**, and put a **quota** on datasets that keep growing.
    lessons:
      - id: L5.5
        slug: basics
        core: true
        added: true
        title:
          de: 'ZFS-Grundlagen: von den Disks zur VM'
          en: 'ZFS basics: from disks to a VM'
      - id: L5.1
        slug: checksums
        core: true
        gives: mirror
        title:
          de: Prüfsummen und Selbstheilung
          en: Checksums and self-healing
      - id: L5.2
        slug: copy-on-write
        title:
          de: 'ZFS beim Stromausfall: TXG, ZIL und SLOG'
          en: 'ZFS in a power cut: TXG, ZIL and SLOG'
      - id: L5.3
        slug: snapshots
        core: true
        title:
          de: Snapshots und zfs send
          en: Snapshots and zfs send
      - id: L5.4
        slug: pools
        title:
          de: 'Pool-Einstellungen: RAM, Kompression, Quota'
          en: 'Pool settings: RAM, compression and quotas'

  - id: M6
    slug: zfs-limits
    slides: '10'
    placement: [M6-Q1, M6-Q6, M6-Q7, M6-Q11, M6-Q17, M6-Q18, M6-Q19, M6-Q21]
    title:
      de: 'ZFS: Einschränkungen'
      en: 'ZFS: limitations'
    deed:
      de: Sie sagen voraus, wie viel Platz ein Pool wirklich hat, und erweitern ihn ohne den klassischen Fehler.
      en: You predict how much space a pool really has and grow it without the classic mistake.
    question:
      de: Wie voll ist Ihr größter Pool, und wie würden Sie ihn erweitern?
      en: How full is your largest pool, and how would you expand it?
    takeaways:
      - de: Auf RAIDZ hängt die **Nutzkapazität** von der Blockgröße ab.
        en: On RAIDZ, **usable capacity** depends on the block size.
      - de: '**Thin-Disks** füllen einen Pool unbemerkt. Planen Sie bei **80 %**, handeln Sie bei **90 %**.'
        en: '**Thin disks** fill a pool unnoticed. Plan at **80 %**, and act at **90 %**.'
      - de: '**add** legt ein vdev an, **attach** erweitert eines, **replace** tauscht eine Disk.'
        en: '**add** creates a vdev, **attach** extends one, and **replace** swaps a disk.'
      - de: Ein Daten-vdev können Sie nur aus einem Pool **ohne RAIDZ** entfernen.
        en: You can remove a data vdev only from a pool **without RAIDZ**.
    lessons:
      - id: L6.1
        slug: usable-capacity
        title:
          de: Nutzkapazität
          en: Usable capacity
      - id: L6.2
        slug: utilisation
        title:
          de: 'Auslastung: Wenn der Pool vollläuft'
          en: 'Utilisation: when the pool fills up'
      - id: L6.3
        slug: growing
        core: true
        title:
          de: Pool füllen, verkleinern und erweitern
          en: Filling, shrinking and expanding a pool
      - id: L6.4
        slug: shrinking
        title:
          de: 'Pool verkleinern: ein vdev entfernen'
          en: 'Shrinking a pool: removing a vdev'

  - id: M7
    slug: dual-node
    slides: '11'
    placement: [M2-Q11, M2-Q18, M7-Q2, M7-Q4, M7-Q6, M7-Q14, M7-Q15, M7-Q23, M7-Q24, M7-Q25, M7-Q26, M7-Q29, M8-Q14, M8-Q16]
    title:
      de: Dual-Node-Cluster mit ZFS
      en: ZFS dual-node cluster
    deed:
      de: Sie planen einen Dual-Node-Cluster, richten Replikation, QDevice und HA ein und verfolgen einen Failover im Log.
      en: You plan a dual-node cluster, set up replication, a QDevice and HA, and follow a failover in the log.
    question:
      de: Zwei Server erreichen einander nicht mehr. Welcher soll weiterarbeiten?
      en: Two servers can no longer reach each other. Which one should carry on?
    takeaways:
      - de: Ein Dual Node braucht **zwei vollständige Server** und zwei Netze für Corosync.
        en: A dual node needs **two complete servers** and two networks for Corosync.
      - de: Nach einem Ausfall fehlt alles seit dem Beginn der **letzten erfolgreichen Replikation**.
        en: A crash loses everything since the start of the **last successful replication**.
      - de: Ein unabhängiges **QDevice** gibt genau einer Seite die dritte Stimme.
        en: An independent **QDevice** gives the third vote to exactly one side.
      - de: HA startet nur Gäste neu, die Sie als **HA-Ressource** eintragen.
        en: HA restarts only the guests that you add as **HA resources**.
      - de: '**Fencing** stoppt die alte VM, bevor die neue startet.'
        en: '**Fencing** stops the old VM before the new one starts.'
    lessons:
      - id: L7.1
        slug: architecture
        core: true
        title:
          de: Architektur des Dual-Node-Clusters
          en: Dual-node architecture
      - id: L7.6
        slug: networks
        core: true
        gives: link
        added: true
        splitFrom: L7.1
        title:
          de: Netze des Dual-Node-Clusters
          en: Dual-node networks
      - id: L7.2
        slug: replication
        core: true
        gives: replica
        title:
          de: Replikation und RPO
          en: Replication and RPO
      - id: L7.3
        slug: qdevice
        core: true
        gives: qdevice
        title:
          de: 'QDevice: die dritte Stimme'
          en: 'QDevice: the third vote'
      - id: L7.5
        slug: configuring-ha
        core: true
        added: true
        title:
          de: HA einrichten
          en: Configuring HA
      - id: L7.4
        slug: fencing
        replaces: [{ id: L2.4, page: availability/mttr }]
        title:
          de: Fencing und Recovery im Log
          en: Fencing and recovery in the log

  - id: M8
    slug: live-demo
    slides: '12'
    placement: [M7-Q9, M7-Q21, M7-Q22, M8-Q2, M8-Q13, M8-Q19]
    title:
      de: Live-Demo
      en: Live demo
    deed:
      de: Sie führen die Demo selbst durch, vom leeren Node bis zum Failback nach dem Ausfall.
      en: You run the demo yourself, from an empty node to the failback after a power cut.
    question:
      de: Wer hat an einem laufenden Cluster schon einmal absichtlich den Stecker gezogen?
      en: Who has ever pulled the plug on a running cluster on purpose?
    takeaways:
      - de: Erst mit dem **QDevice** verkraften zwei Nodes einen Ausfall.
        en: Two nodes tolerate a failure only with a **QDevice**.
      - de: Ein Gast übersteht den Ausfall seines Nodes erst, wenn er **repliziert** ist.
        en: A guest survives the loss of its node only once it is **replicated**.
      - de: Bei einem Failover antwortet der Gast nach **etwa vier Minuten** wieder.
        en: A failover takes **about four minutes** until the guest responds again.
      - de: '**Retten Sie die Daten** des alten Nodes, bevor die Replikation sie überschreibt.'
        en: '**Rescue the data** on the failed node before replication overwrites it.'
    lessons:
      - id: L8.1
        slug: setting-up
        title:
          de: Cluster und QDevice einrichten
          en: Setting up the cluster and QDevice
      - id: L8.2
        slug: operation
        title:
          de: Storage und Replikation einrichten
          en: Setting up storage and replication
      - id: L8.3
        slug: failure
        core: true
        gives: ha
        title:
          de: Ein Failover, Phase für Phase
          en: A failover, phase by phase

  - id: M9
    slug: sources
    slides: '13'
    title:
      de: Weiterführende Informationen
      en: Further reading
    deed:
      de: Sie prüfen verbreitete Behauptungen anhand der Manpages Ihrer Version.
      en: You check common claims against the man pages of your version.
    question:
      de: Wo schlagen Sie zuerst nach, wenn Sie einen Befehl nicht kennen?
      en: Where do you look first when you do not know a command?
    takeaways:
      - de: Ein Rat gilt meist für **eine Version**. Vergleichen Sie sie mit Ihrer.
        en: Advice is usually written for **one version**. Compare it with yours.
      - de: Widersprechen sich Quellen, entscheidet die **Manpage** auf Ihrem Node.
        en: When sources disagree, trust the **man page** on your node.
      - de: Lesen Sie auch im **Handbuch** mehr als ein Kapitel.
        en: Even in the **manual**, read more than one chapter.
    lessons:
      - id: L9.1
        slug: checking-sources
        title:
          de: Gilt dieser Rat für Ihre Version?
          en: Does this advice apply to your version?

  - id: M10
    slug: ceph
    slides: '14'
    placement: [M10-Q2, M10-Q4, M10-Q9, M10-Q13, M10-Q15, M10-Q16]
    title:
      de: 'Ausblick: Ceph'
      en: A look at Ceph
    deed:
      de: Sie lassen in einem Ceph-Cluster erst einen, dann zwei von drei Nodes ausfallen und sagen voraus, was geschieht.
      en: You fail one and then two of three nodes of a Ceph cluster and predict what happens.
    question:
      de: Welcher Ihrer Dienste darf keine einzige bestätigte Änderung verlieren?
      en: Which of your services must not lose a single acknowledged write?
    takeaways:
      - de: Ceph bestätigt eine Änderung erst, wenn **alle aktiven Kopien** geschrieben sind.
        en: Ceph acknowledges a write only when **all active copies** have it.
      - de: Dafür braucht es **drei Server** und ein schnelles Netz. Der ZFS-Replikation genügen zwei.
        en: That takes **three servers** and a fast network. ZFS replication works with two.
      - de: Bei drei Kopien ist **ein Drittel** des Platzes nutzbar.
        en: Three copies leave **a third** of the space usable.
      - de: Drei Nodes verkraften **einen Ausfall**. Beim zweiten hält Ceph an, damit keine Daten verloren gehen.
        en: Three nodes tolerate **one failure**. After a second, Ceph stops so that no data is lost.
    lessons:
      - id: L10.1
        slug: ceph-in-ten-minutes
        replaces: [{ id: L8.4, page: live-demo/screenshot }]
        title:
          de: Ceph in zehn Minuten
          en: Ceph in ten minutes
      - id: L10.2
        slug: zfs-or-ceph
        core: true
        title:
          de: ZFS oder Ceph?
          en: ZFS or Ceph?
      - id: L10.3
        slug: failure-test
        title:
          de: Ceph im Ausfalltest
          en: Ceph failure test

  - id: M11
    slug: exam
    slides: 15–16
    title:
      de: Abschluss
      en: Wrap-up
    deed:
      de: Sie planen einen Failover-Test für Ihren eigenen Cluster und legen die Prüfung ab.
      en: You plan a failover test for your own cluster and take the exam.
    question:
      de: Wie würden Sie beweisen, dass Ihr Cluster den Verlust eines Servers übersteht?
      en: How would you prove that your cluster survives the loss of a server?
    takeaways:
      - de: Quorum, Fencing, Replikation und Prüfsummen decken **je ein Risiko** ab.
        en: Quorum, fencing, replication and checksums each cover **one risk**.
      - de: Nichts davon ersetzt das **Backup**.
        en: None of them replaces a **backup**.
      - de: Ob alles zusammenspielt, zeigt erst ein **gemessener Failover-Test**.
        en: Only a **measured failover test** shows that they work together.
    lessons:
      - id: L11.1
        slug: summary-and-exam
        title:
          de: Den eigenen Cluster testen
          en: Testing your own cluster

# The table of contents that learners see. Each part begins at a module and ends where the next one begins.
parts:
  - from: M1
    picture: cluster
    title: { de: Cluster, en: Cluster }
    story:
      de: Der Shop bekommt einen zweiten Server. Doch wer darf handeln, wenn das Kabel reißt?
      en: The shop gets a second server. But which one may act when the cable breaks?
    outcome:
      de: Danach können Sie eine laufende VM umziehen und erklären, warum zwei Server eine dritte Stimme brauchen.
      en: Afterwards, you can move a running VM, and explain why two servers need a third vote.
  - from: M2
    with: [M0]
    picture: availability
    title: { de: Verfügbarkeit, en: Availability }
    story:
      de: Eine Reparatur schließt den Shop für acht Stunden. Wie viel Ausfall ist erlaubt?
      en: A repair closes the shop for eight hours. How much downtime is allowed?
    outcome:
      de: Danach können Sie eine Zusage wie 99,99 % in Ausfallzeit umrechnen und die passende Ausbaustufe wählen.
      en: Afterwards, you can turn a promise such as 99.99 % into downtime, and choose an architecture that keeps it.
  - from: M4
    picture: zfs
    title: { de: ZFS, en: ZFS }
    story:
      de: Eine Disk liefert einen falschen Preis. ZFS bemerkt das und repariert den Block.
      en: A disk returns a wrong price. ZFS notices, and repairs the block.
    outcome:
      de: Danach können Sie einen Pool anlegen, der beschädigte Daten selbst repariert, und ihn gefahrlos erweitern.
      en: Afterwards, you can create a pool that repairs damaged data by itself, and expand it safely.
  - from: M7
    picture: failover
    title: { de: Failover, en: Failover }
    story:
      de: PMX1 stirbt. Wenige Minuten später öffnet der Shop auf PMX2 wieder.
      en: PMX1 dies. A few minutes later, the shop opens again on PMX2.
    outcome:
      de: Danach können Sie einen Cluster aus zwei Nodes aufbauen und sagen, wie viele Minuten und Daten ein Ausfall kostet.
      en: Afterwards, you can set up a cluster of two nodes, and say how many minutes and how much data a failure costs.
