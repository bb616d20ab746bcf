# Keeps links to renamed or removed headings working. See docs/authoring/lessons.md.
# By page and language: the slug of a current heading, `_top`, `_end` or `page#anchor`, and the old slugs that lead there.

availability/index:
  en:
    what-you-will-learn: [afterwards-you-can]

ceph/index:
  en:
    lessons: [the-lessons]
    what-you-will-learn: [afterwards-you-can]

clustering/index:
  en:
    what-you-will-learn: [afterwards-you-can]

course/index:
  de:
    _top: [die-lektionen]
    _end: [wie-es-danach-weitergeht]
  en:
    _top: [the-lessons]
    _end: [what-comes-afterwards]

dual-node/index:
  en:
    what-you-will-learn: [afterwards-you-can]

exam/index:
  en:
    what-you-will-learn: [afterwards-you-can]

getting-started/index:
  en:
    what-you-will-learn: [afterwards-you-can]

# Not an old slug, but one that is the same in both languages.
how-to/error-messages:
  de:
    nodes-aufnehmen-und-entfernen: [joining]
  en:
    joining-and-removing-nodes: [joining]

index:
  de:
    so-übersteht-ein-shop-einen-serverausfall: [ein-shop-und-wie-er-den-tod-seines-servers-übersteht]
    werkzeuge-für-ihre-eigenen-server: [drei-werkzeuge-für-ihre-eigenen-server]
    über-den-kurs: [zwölf-module, zwölf-stationen, für-wen-und-wie-lange]
    _end: [folie-heute-nachgerechnet, der-vortrag-und-was-sich-seitdem-geändert-hat]
  en:
    how-a-shop-survives-a-server-failure: [one-shop-and-how-it-survives-the-death-of-its-server]
    tools-for-your-own-servers: [three-tools-for-your-own-servers]
    about-the-course: [twelve-modules, twelve-stations, who-it-is-for-and-how-long-it-takes]
    _end: [the-slide-today-and-the-sums, the-talk-and-what-has-changed-since]

live-demo/index:
  en:
    what-you-will-learn: [afterwards-you-can]

nested-lab:
  de:
    der-qdevice-host: [der-zeuge]
    snapshot-vor-der-ersten-übung: [vor-der-ersten-übung]
  en:
    the-qdevice-host: [the-witness]
    take-a-snapshot-before-the-first-lab: [before-the-first-exercise]
    further-reading: [read-on]

raid/index:
  en:
    what-you-will-learn: [afterwards-you-can]

sources/index:
  en:
    what-you-will-learn: [afterwards-you-can]

stages/index:
  en:
    lessons: [the-lessons]
    what-you-will-learn: [afterwards-you-can]

zfs-limits/index:
  en:
    what-you-will-learn: [afterwards-you-can]

zfs/index:
  en:
    what-you-will-learn: [afterwards-you-can]

getting-started/arriving:
  de:
    _top: [was-auf-den-ersten-vier-folien-steht, die-module-des-kurses, so-arbeiten-sie-den-kurs-durch, sieben-zeilen-agenda, ihr-weg-durch-den-kurs, wo-sie-anfangen]
    eine-grenze-für-jede-rto-und-rpo: [rto-rpo-und-verfügbarkeit, zwei-zahlen-zwei-fragen]
    was-ein-failover-braucht: [was-ein-failover-voraussetzt, kein-häkchen-sondern-eine-kette]
    wogegen-ein-failover-nicht-hilft: [befehle-auf-der-konsole, sich-auf-der-konsole-zurechtfinden, erste-befehle-auf-der-konsole]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen, drei-sätze-die-sie-schon-gehört-haben, zwei-fragen]
    _end: [weiter]
  en:
    _top: [what-the-first-four-slides-say, the-modules-of-the-course, how-to-work-through-the-course, seven-lines-of-agenda, your-route-through-the-course, where-to-start]
    downtime-and-data-loss-are-measured-separately: [downtime-and-data-loss-are-two-figures]
    set-a-limit-for-each-rto-and-rpo: [rto-rpo-and-availability, two-figures-two-questions]
    what-a-failover-needs: [what-a-failover-requires, not-a-checkbox-but-a-chain]
    what-a-failover-does-not-cover: [console-commands, finding-your-way-round-the-console, your-first-console-commands]
    check-yourself: [common-misconceptions, three-questions, three-sentences-you-have-heard-before, two-questions]
    _end: [next]

clustering/what-a-cluster-is:
  de:
    corosync-verbindet-server-zum-cluster: [corosync-verbindet-die-nodes, aus-zwei-servern-wird-ein-cluster, corosync-wer-ist-da, durchgezählt]
    jeder-node-hat-dieselbe-konfiguration: [pmxcfs-verteilt-die-konfiguration, die-datei-verschieben-heißt-den-gast-verschieben, pmxcfs-was-gilt]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, zwei-fragen]
    _end: [übung, weiter]
  en:
    corosync-joins-servers-into-a-cluster: [corosync-connects-the-nodes, two-servers-become-a-cluster, corosync-who-is-there, worked-through]
    every-node-has-the-same-configuration: [pmxcfs-replicates-the-configuration, moving-the-file-is-moving-the-guest, pmxcfs-what-is-in-force]
    check-yourself: [common-misconceptions, two-questions]
    _end: [lab, next]

clustering/live-migration:
  de:
    den-arbeitsspeicher-im-betrieb-kopieren: [figure-migration-rounds, pre-copy-den-arbeitsspeicher-in-runden-kopieren, kopieren-während-sich-das-original-ändert]
    das-netz-muss-schneller-sein-als-die-vm: [dauer-und-konvergenz, wie-lange-dauert-das, wenn-es-nie-fertig-wird, durchgerechnet]
    was-die-live-migration-braucht: [voraussetzungen-für-die-live-migration, was-der-umzug-voraussetzt]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen, umzug-oder-neustart]
    _end: [übung, weiter]
  en:
    copy-the-memory-while-the-vm-runs: [figure-migration-rounds, pre-copy-sending-memory-in-rounds, copying-an-original-that-keeps-changing]
    the-network-must-be-faster-than-the-vm: [duration-and-convergence, how-long-does-it-take, when-it-never-ends, worked-through]
    what-live-migration-needs: [requirements-for-live-migration, what-the-move-requires]
    check-yourself: [common-misconceptions, three-questions, move-or-restart]
    _end: [lab, next]

clustering/quorum:
  de:
    node-ausgefallen-oder-verbindung-gestört: [tot-oder-nur-nicht-zu-hören]
    quorum-heißt-mehr-als-die-hälfte-der-stimmen: [nur-eine-partition-kann-das-quorum-haben, was-ohne-quorum-geschieht, wer-darf-nach-der-trennung-handeln, durchgerechnet]
    eine-dritte-stimme-entscheidet: [nur-im-notfall-pvecm-expected-1, der-notausgang]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, zwei-fragen]
    _end: [übung, weiter]
  en:
    failed-node-or-broken-link: [dead-or-merely-out-of-earshot]
    quorum-means-more-than-half-of-the-votes: [only-one-partition-can-have-quorum, what-happens-without-quorum, who-may-act-after-a-split, worked-through]
    a-third-vote-decides: [the-last-resort-pvecm-expected-1, the-emergency-exit]
    check-yourself: [common-misconceptions, two-questions]
    _end: [lab, next]

clustering/central-management:
  de:
    _top: [gäste-mit-qm-migrate-und-pct-migrate-verschieben, wie-lange-eine-live-migration-dauert, wenn-die-migration-abbricht, klicken-oder-tippen]
    clusterweite-und-lokale-einstellungen: [was-für-alle-gilt-und-was-nicht]
    wie-eine-änderung-jeden-node-erreicht: [so-erreicht-etcpve-jeden-node, ohne-quorum-ist-etcpve-schreibgeschützt]
    die-weboberfläche-wenn-ein-node-fehlt: [die-weboberfläche-läuft-auf-jedem-node, server--ordner--pool--und-tag-ansicht, jeder-node-ist-die-zentrale, vier-blicke-auf-denselben-baum, durchgezählt]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, zwei-fragen]
    _end: [übung, weiter]
  en:
    _top: [move-guests-with-qm-migrate-and-pct-migrate, how-long-a-live-migration-takes, when-a-migration-fails, click-or-type]
    cluster-wide-and-local-settings: [what-applies-to-all-and-what-does-not]
    how-a-change-reaches-every-node: [how-etcpve-reaches-every-node, without-quorum-etcpve-is-read-only]
    the-web-interface-when-a-node-is-down: [the-web-interface-runs-on-every-node, server-folder-pool-and-tag-view, every-node-is-headquarters, four-views-of-one-tree, worked-through]
    check-yourself: [common-misconceptions, two-questions]
    _end: [lab, next]

availability/formula:
  de:
    mtbf-und-mttr: [mtbf-oder-mttf, ein-server-drei-jahre, wessen-wiederherstellung, durchgerechnet, zwei-lesarten-von-mtbf]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen]
    _end: [weiter]
  en:
    mtbf-and-mttr: [mtbf-or-mttf, one-server-three-years, whose-recovery, worked-through, two-readings-of-mtbf]
    check-yourself: [common-misconceptions, three-questions]
    _end: [next]

availability/table:
  de:
    vom-prozentwert-zur-ausfallzeit: [von-prozent-zu-ausfallzeit, ein-jahr-in-stunden, wie-lang-ist-ein-jahr]
    die-vier-verfügbarkeitsklassen: [die-tabelle-des-vortrags-und-ihr-fehler, pro-jahr-oder-pro-monat, verfügbarkeitsklassen, durchgerechnet, namen-sind-keine-norm]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen]
    _end: [weiter]
  en:
    from-percentage-to-downtime: [a-year-in-hours, how-long-is-a-year]
    the-four-availability-classes: [the-talks-table-corrected, per-year-or-per-month, availability-classes, worked-through, names-are-no-standard]
    check-yourself: [common-misconceptions, three-questions]
    _end: [next]

availability/series-parallel:
  de:
    teile-in-serie-jedes-muss-funktionieren: [komponenten-in-serie, was-der-anwender-wirklich-benutzt]
    parallele-teile-eines-genügt: [redundanz-parallel-und-k-aus-n, nebeneinander]
    gemeinsame-ursachen-hebeln-die-redundanz-aus: [gemeinsame-ausfallursachen, gemeinsame-ursachen, durchgerechnet]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen]
    _end: [weiter]
  en:
    parts-in-series-every-one-must-work: [components-in-series, what-your-users-really-use]
    parts-in-parallel-one-is-enough: [redundancy-parallel-and-k-of-n, side-by-side]
    common-causes-defeat-redundancy: [common-cause-failures, common-causes, worked-through]
    check-yourself: [common-misconceptions, three-questions]
    _end: [next]

stages/three-stages:
  de:
    _top: [figure-architecture-single-node, figure-architecture-dual-node, figure-architecture-ceph]
    single-node: [single-points-of-failure-finden, kein-spof--wenn-]
    die-drei-ausbaustufen-im-vergleich: [ausfallzeit-und-datenverlust-rto-und-rpo, was-die-stufe-ändert--und-was-nicht, durchgerechnet, was-die-folie-verspricht]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen]
    _end: [übung, weiter]
  en:
    _top: [figure-architecture-single-node, figure-architecture-dual-node, figure-architecture-ceph]
    single-node: [find-the-single-points-of-failure, no-spof--provided-that-]
    the-three-architectures-compared: [downtime-and-data-loss-rto-and-rpo, what-the-stage-changes--and-what-it-does-not, worked-through, what-the-slide-promises]
    check-yourself: [common-misconceptions, three-questions]
    _end: [lab, next]

stages/same-faults:
  de:
    einen-fehler-fängt-der-cluster-ab: [ausfallzeit-und-datenverlust-messen, elf-fehler-drei-aufbauten]
    der-zweite-fehler-wird-teuer: [datenverlust-bei-der-replikation, f3-und-f8-wie-alt-ist-die-kopie, durchgerechnet]
    welche-fehler-einen-alarm-auslösen: [unbemerkte-fehler, verfügbarkeit-über-tausend-jahre, f5-der-fehler-den-niemand-spürt, f9-zwei-harmlose-fehler-ein-stillstand, f10-der-falsche-kommt-zuerst-zurück, tausend-jahre-zufall]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen, übung]
    _end: [weiter]
  en:
    a-cluster-absorbs-one-fault: [measure-downtime-and-data-loss, eleven-faults-three-set-ups]
    the-second-fault-is-expensive: [data-loss-with-replication, f3-and-f8-how-old-is-the-copy, worked-through]
    which-faults-send-an-alert: [faults-that-go-unnoticed, availability-over-a-thousand-years, f5-the-fault-nobody-feels, f9-two-harmless-faults-one-standstill, f10-the-wrong-one-comes-back-first, a-thousand-years-of-chance]
    check-yourself: [common-misconceptions, three-questions, lab]
    _end: [next]

stages/choosing:
  de:
    die-einfachste-stufe-wählen-die-rto-und-rpo-einhält: [rto-und-rpo-festlegen, zwei-zahlen-zuerst]
    wann-ein-server-genügt-und-wann-zwei-zu-wenig-sind: [drei-fälle-drei-empfehlungen, drei-fälle, durchgerechnet]
    platz-für-einen-ausfall-lassen-n1: [reserve-einplanen-n1, was-reserve-kostet]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen, übung]
    _end: [weiter]
  en:
    choose-the-simplest-architecture-for-your-rto-and-rpo: [set-your-rto-and-rpo, two-figures-first]
    when-one-server-is-enough-and-when-two-are-not: [three-cases-three-recommendations, three-cases, worked-through]
    leave-room-for-a-failure-n1: [plan-spare-capacity-n1, what-reserve-costs]
    check-yourself: [common-misconceptions, three-questions, lab]
    _end: [next]

raid/silent-corruption:
  de:
    silent-data-corruption: [ein-bit-kippt-raid-1-und-zfs-im-vergleich, lesefehler-und-stille-datenfehler, stille-fehler-mit-zpool-scrub-finden, zwei-zeugen-kein-richter, laut-und-still, was-gemessen-wurde, durchgerechnet, die-gegenprobe-mit-zfs]
    weitere-schwächen-von-raid: [die-sechs-probleme-traditioneller-raid-storages]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, zwei-fragen]
    _end: [übung, weiter]
  en:
    silent-data-corruption: [a-bit-flips-raid-1-versus-zfs, read-errors-and-silent-corruption, finding-silent-corruption-with-zpool-scrub, two-witnesses-no-judge, loud-and-silent, what-was-measured, worked-through, the-cross-check-with-zfs]
    other-weaknesses-of-raid: [the-six-problems-of-traditional-raid]
    check-yourself: [common-misconceptions, two-questions]
    _end: [lab, next]

raid/write-hole:
  de:
    echte-arrays-berechnen-die-parität-mit-xor: [parität-mit-xor-berechnen, parität-ist-ein-xor]
    das-write-hole-hinterlässt-eine-veraltete-parität: [stromausfall-zwischen-daten-und-parität, warum-das-write-hole-unbemerkt-bleibt, gegenmittel-cache-journal-ppl-und-raidz, zwei-schreibvorgänge, warum-es-niemand-merkt, was-die-lücke-schließt, durchgerechnet]
    lesefehler-während-des-rebuilds: [lesefehler-beim-rebuild, die-ure-wahrscheinlichkeit-berechnen, die-berühmte-rechnung, was-die-rechnung-verschweigt]
    ein-resilver-in-zfs-liest-weniger-und-verliert-weniger-daten: [rebuild-und-resilver-was-ein-lesefehler-kostet, wie-lange-ein-rebuild-dauert, was-ein-fehler-kostet, wie-lange-es-dauert]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, zwei-fragen]
    _end: [übung, weiter]
  en:
    real-arrays-calculate-the-parity-with-xor: [calculating-parity-with-xor, parity-is-an-xor]
    the-write-hole-leaves-the-parity-out-of-date: [a-power-cut-between-data-and-parity, why-the-write-hole-goes-unnoticed, remedies-cache-journal-ppl-and-raidz, two-writes, why-nobody-notices, what-closes-the-gap, worked-through]
    a-read-error-during-the-rebuild: [read-errors-during-a-rebuild, calculating-the-probability-of-a-ure, the-famous-calculation, what-the-calculation-leaves-out]
    a-zfs-resilver-reads-less-and-loses-less: [rebuild-versus-resilver-what-a-read-error-costs, how-long-a-rebuild-takes, what-an-error-costs, how-long-it-takes]
    check-yourself: [common-misconceptions, two-questions]
    _end: [lab, next]

raid/layers:
  de:
    einen-hba-statt-eines-raid-controllers-verwenden: [ursachen-von-silent-data-corruption, welche-schicht-bemerkt-den-fehler, dateisystem-volume-manager-und-raid, hba-statt-raid-controller, wer-merkt-was, schichten-die-sich-nicht-kennen, hardware-von-der-man-abhängt, durchgerechnet]
    ecc-speicher-schützt-die-daten-im-ram: [braucht-zfs-ecc-ram]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, zwei-fragen]
    _end: [übung, weiter]
  en:
    use-an-hba-instead-of-a-raid-controller: [causes-of-silent-data-corruption, which-layer-notices-the-fault, file-system-volume-manager-and-raid, who-notices-what, layers-that-do-not-know-each-other, hardware-you-depend-on, worked-through]
    ecc-memory-protects-the-data-in-ram: [does-zfs-need-ecc-memory]
    check-yourself: [common-misconceptions, two-questions]
    _end: [lab, next]

zfs/basics:
  de:
    die-disk-einer-vm-ist-ein-zvol: [figure-pool-zvol]
    die-vorteile-gegenüber-einem-raid-controller: [drei-der-sechs-probleme-sind-gelöst]
  en:
    a-vms-disk-is-a-zvol: [figure-pool-zvol]
    what-you-gain-over-a-raid-controller: [three-of-the-six-problems-are-solved]

zfs/checksums:
  de:
    die-prüfsumme-verrät-den-schaden: [die-prüfsumme-steht-im-elternblock, wo-die-prüfsumme-steht, figure-checksum-repair]
    selbstheilung-aus-der-anderen-kopie: [selbstheilung-beim-lesen-und-beim-scrub, ohne-redundanz-erkennen-aber-nicht-reparieren, beim-lesen-geheilt, der-scrub, ohne-zweite-kopie, durchgerechnet, wo-die-kette-beginnt]
    ein-scrub-prüft-was-niemand-liest: [zpool-status-read-write-und-cksum, den-status-lesen]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen]
    _end: [übung, weiter]
  en:
    a-checksum-reveals-the-damage: [the-checksum-is-in-the-parent-block, where-the-checksum-lives, figure-checksum-repair]
    self-healing-from-the-other-copy: [self-healing-during-reads-and-scrubs, without-redundancy-detection-but-no-repair, healed-on-reading, the-scrub, without-a-second-copy, worked-through, where-the-chain-begins]
    a-scrub-checks-what-nobody-reads: [zpool-status-read-write-and-cksum, reading-the-status]
    check-yourself: [common-misconceptions, three-questions]
    _end: [lab, next]

zfs/copy-on-write:
  de:
    _top: [inkrementell-übertragen-mit-zfs-send--i]
    zfs-schreibt-in-transaktionsgruppen: [blockzeiger-bilden-einen-merkle-baum, copy-on-write-änderungen-gehen-an-freie-stellen, transaktionsgruppen-und-datenverlust, nichts-wird-überschrieben, alle-paar-sekunden-ein-neuer-stand, was-der-stromausfall-kostet]
    synchrone-schreibvorgänge-gehen-zuerst-ins-intent-log: [synchrone-schreibvorgänge-zil-und-slog, synchron-heißt-erst-danach-weiter, durchgerechnet]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, zwei-fragen]
    _end: [übung, weiter]
  en:
    _top: [incremental-transfers-with-zfs-send--i]
    zfs-writes-in-transaction-groups: [block-pointers-form-a-merkle-tree, copy-on-write-changes-go-to-free-space, transaction-groups-and-data-loss, nothing-is-overwritten, a-new-state-every-few-seconds, what-a-power-cut-costs]
    synchronous-writes-go-to-the-intent-log-first: [synchronous-writes-zil-and-slog, synchronous-means-wait-for-it, worked-through]
    check-yourself: [common-misconceptions, two-questions]
    _end: [lab, next]

zfs/snapshots:
  de:
    ein-snapshot-behält-die-alten-blöcke: [snapshots-teilen-blöcke-mit-dem-dataset, rollback-und-klon, ein-snapshot-ist-ein-verzicht, zurück-und-daneben]
    zfs-send-überträgt-nur-die-differenz: [inkrementell-senden-mit-zfs-send--i, nur-das-delta, was-receive-verlangt, durchgerechnet]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, zwei-fragen]
    _end: [übung, weiter]
  en:
    a-snapshot-keeps-the-old-blocks: [snapshots-share-blocks-with-the-dataset, rollback-and-clones, a-snapshot-is-something-not-done, back-and-sideways]
    zfs-send-transfers-only-the-difference: [incremental-send-with-zfs-send--i, only-the-delta, what-receive-insists-on, worked-through]
    check-yourself: [common-misconceptions, two-questions]
    _end: [lab, next]

zfs/pools:
  de:
    _top: [rollback-und-klone, scrub-starten-und-beschädigte-dateien-finden, sechs-raid-probleme-und-ihre-lösung-in-zfs, sechs-probleme-sechs-antworten]
    zfs-nutzt-ram-als-lesecache-der-arc: [arc-l2arc-slog-und-special-vdev, ram-und-zusatzgeräte, durchgerechnet, kompression]
    ein-wachsendes-dataset-mit-einer-quota-begrenzen: [datasets-teilen-sich-den-freien-platz, wie-viel-platz-snapshots-belegen, ein-vorrat-für-alle]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen]
    _end: [übung, weiter]
  en:
    _top: [rollback-and-clones, starting-a-scrub-and-finding-damaged-files, six-raid-problems-and-how-zfs-solves-them, six-problems-six-answers]
    zfs-uses-ram-as-a-read-cache-the-arc: [arc-l2arc-slog-and-special-vdevs, ram-and-extra-devices, worked-through, compression]
    limit-a-growing-dataset-with-a-quota: [datasets-share-the-free-space, how-much-space-snapshots-use, one-supply-for-all]
    check-yourself: [common-misconceptions, three-questions]
    _end: [lab, next]

zfs-limits/usable-capacity:
  de:
    die-kapazität-auf-dem-papier: [zpool-list-und-zfs-list, was-welche-anzeige-meint, slop, durchgerechnet-drei-entwürfe]
    kleine-blöcke-verschwenden-auf-raidz-platz: [parität-und-padding-bei-raidz, mirror-der-leichte-fall, raidz-jeder-block-für-sich]
    vm-disks-haben-kleine-blöcke: [blockgröße-volblocksize-und-recordsize, die-blockgröße-entscheidet]
    die-kapazität-nach-einer-raidz-expansion: [kapazität-nach-einer-raidz-expansion, größere-disks-und-autoexpand]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen]
    _end: [übung, weiter]
  en:
    capacity-on-paper: [zpool-list-and-zfs-list, which-display-means-what, slop, worked-through-three-designs]
    small-blocks-waste-space-on-raidz: [parity-and-padding-on-raidz, mirrors-the-easy-case, raidz-each-block-for-itself]
    vm-disks-have-small-blocks: [block-size-volblocksize-and-recordsize, the-block-size-decides]
    capacity-after-a-raidz-expansion: [larger-disks-and-autoexpand]
    check-yourself: [common-misconceptions, three-questions]
    _end: [lab, next]

zfs-limits/utilisation:
  de:
    thin-disks-versprechen-platz-den-es-vielleicht-nicht-gibt: [wenn-der-pool-voll-ist, was-am-ende-geschieht, wege-zurück]
    herausfinden-was-den-platz-belegt: [cap-frag-und-avail, was-frag-misst]
    was-hinter-der-80-prozent-regel-steckt: [wie-zfs-freien-platz-sucht, woher-die-80-prozent-kommen, der-allocator-und-seine-vier-prozent, vier-marken-statt-einer, woher-die-achtzig-kommt, durchgerechnet-der-kalender]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, zwei-fragen]
    _end: [weiter]
  en:
    thin-disks-promise-space-that-may-not-exist: [when-the-pool-is-full, what-happens-in-the-end, ways-back]
    find-out-what-uses-the-space: [cap-frag-and-avail, what-frag-measures]
    what-is-behind-the-80-per-cent-rule: [how-zfs-finds-free-space, where-the-80-per-cent-rule-comes-from, the-allocator-and-its-four-per-cent, four-marks-instead-of-one, where-the-eighty-comes-from, worked-through-the-calendar]
    check-yourself: [common-misconceptions, two-questions]
    _end: [next]

zfs-limits/growing:
  de:
    pool-erweitern-add-attach-oder-replace: [add-attach-oder-replace, raidz-erweiterung, drei-verben, der-klassische-unfall, größere-platten, raid-z-wächst-um-eine-platte, alte-blöcke-behalten-ihr-verhältnis, durchgerechnet-drei-platten-werden-vier]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen]
    _end: [übung, weiter]
  en:
    expanding-a-pool-add-attach-or-replace: [add-attach-or-replace, raidz-expansion, three-verbs, the-classic-accident, larger-disks, raid-z-grows-by-one-disk, old-blocks-keep-their-ratio, worked-through-three-disks-become-four]
    check-yourself: [common-misconceptions, three-questions]
    _end: [lab, next]

zfs-limits/shrinking:
  de:
    die-bedingungen-für-zpool-remove: [bedingungen-für-zpool-remove, wer-gehen-darf, die-bedingungen, durchgerechnet, was-beim-entfernen-geschieht]
    in-einen-neuen-pool-umziehen: [umzug-auf-einen-neuen-pool, der-umweg]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, zwei-fragen]
    _end: [übung, weiter]
  en:
    the-conditions-for-zpool-remove: [requirements-for-zpool-remove, who-may-go, the-conditions, worked-through, what-happens-during-removal]
    a-disk-that-was-added-by-mistake: [a-disk-added-by-mistake]
    moving-to-a-new-pool: [the-detour]
    check-yourself: [common-misconceptions, two-questions]
    _end: [lab, next]

dual-node/architecture:
  de:
    _top: [durchgerechnet]
    jeder-node-hat-seinen-eigenen-pool: [storage-replikation-und-qdevice, was-im-bild-steckt, platz-für-den-ernstfall]
    dual-node/networks#corosync-braucht-eigene-netze: [corosync-braucht-eigene-netze, eigene-netze-für-corosync, drei-arten-von-verkehr]
    dual-node/networks#der-verkabelungsplan: [der-verkabelungsplan]
    dual-node/networks#figure-dual-node-networks: [figure-dual-node-networks]
    dual-node/networks#figure-dual-node-wiring: [figure-dual-node-wiring]
    dual-node/networks#spof-dual-node: [spof-dual-node, den-dual-node-cluster-testen, den-dual-node-testen]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen]
    _end: [übung, weiter]
  en:
    _top: [worked-through]
    each-node-has-its-own-pool: [storage-replication-and-the-qdevice, what-is-in-the-picture, room-for-the-emergency]
    dual-node/networks#corosync-needs-dedicated-networks: [corosync-needs-dedicated-networks, dedicated-networks-for-corosync, three-kinds-of-traffic]
    dual-node/networks#the-wiring-plan: [the-wiring-plan]
    dual-node/networks#figure-dual-node-networks: [figure-dual-node-networks]
    dual-node/networks#figure-dual-node-wiring: [figure-dual-node-wiring]
    dual-node/networks#spof-dual-node: [spof-dual-node, test-the-dual-node-cluster, test-the-dual-node]
    check-yourself: [common-misconceptions, three-questions]
    _end: [lab, next]

dual-node/replication:
  de:
    ein-replikationsjob-läuft-nach-zeitplan: [so-arbeitet-die-replikation, was-ein-lauf-tut, was-nicht-mitkommt]
    was-ein-absturz-kostet: [figure-replication-runs, datenverlust-und-rpo, wie-alt-ist-die-kopie]
    fehlgeschlagene-läufe-lassen-das-replikat-altern: [gescheiterte-läufe-lassen-das-replikat-altern, fehlgeschlagene-läufe-erkennen-pvesr-status, wenn-ein-lauf-scheitert, durchgerechnet]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen]
    _end: [übung, weiter]
  en:
    a-replication-job-runs-on-a-schedule: [how-replication-works, what-a-run-does, what-does-not-come-along]
    what-a-crash-loses: [figure-replication-runs, data-loss-and-rpo, how-old-is-the-copy]
    failed-runs-make-the-replica-older: [spotting-failed-runs-with-pvesr-status, when-a-run-fails, worked-through]
    check-yourself: [common-misconceptions, three-questions]
    _end: [lab, next]

dual-node/qdevice:
  de:
    mit-zwei-nodes-fehlt-eine-stimme: [figure-quorum-without-qdevice]
    das-qdevice-liefert-die-dritte-stimme: [drei-stimmen-statt-zwei, so-vergibt-ffsplit-die-stimme, wenn-das-qdevice-ausfällt, ein-qdevice-einrichten, kein-qdevice-bei-ungerader-node-zahl, wem-gehört-die-stimme, wenn-der-zeuge-fehlt, durchgerechnet, wann-man-keins-nimmt]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen]
    _end: [übung, weiter]
  en:
    two-nodes-are-one-vote-short: [figure-quorum-without-qdevice]
    the-qdevice-casts-the-third-vote: [three-votes-instead-of-two, how-ffsplit-breaks-a-tie, when-the-qdevice-fails, setting-up-a-qdevice, avoid-a-qdevice-with-an-odd-number-of-nodes, whose-vote-is-it, when-the-witness-is-missing, worked-through, when-not-to-have-one]
    check-yourself: [common-misconceptions, three-questions]
    _end: [lab, next]

dual-node/fencing:
  de:
    _top: [ausfallzeit-und-datenverlust-messen, nicht-replizierte-daten-retten, die-mtbf-im-datenblatt, verfügbarkeit-im-vertrag]
    einen-failover-im-log-lesen: [die-recovery-schritt-für-schritt, einen-failover-im-log-nachvollziehen, zwei-spuren]
    wie-lange-ein-failover-dauert: [wenn-der-ha-master-ausfällt, wenn-der-master-stirbt, wenn-der-crm-master-ausfällt, so-lange-dauert-ein-failover, wie-viele-failover-passen-ins-jahresbudget, die-mttr-messen-die-mttf-schätzen, zwei-minuten-in-zeitlupe, warum-nicht-schneller, was-ins-budget-passt, wie-sicher-ist-das]
    warum-sie-die-wartezeit-nicht-kürzen-können: [self-fencing-mit-watchdog-und-lock, fencing-heißt-beweisen, durchgerechnet]
    wenn-ein-node-von-selbst-neu-startet: [fencing-ohne-qdevice, ohne-dritte-stimme]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen]
    _end: [übung, weiter]
  en:
    _top: [measuring-downtime-and-data-loss, rescuing-unreplicated-data, mtbf-on-a-data-sheet, availability-in-a-contract]
    reading-a-failover-in-the-log: [recovery-step-by-step, two-lanes]
    how-long-a-failover-takes: [when-the-ha-master-fails, when-the-master-dies, when-the-crm-master-fails, how-many-failovers-fit-in-the-annual-budget, measuring-mttr-estimating-mttf, two-minutes-in-slow-motion, why-not-faster, what-fits-into-the-budget, how-sure-can-you-be]
    why-you-cannot-shorten-the-wait: [self-fencing-with-a-watchdog-and-a-lock, fencing-means-proving, worked-through]
    when-a-node-reboots-by-itself: [fencing-without-a-qdevice, without-a-third-vote]
    check-yourself: [common-misconceptions, three-questions]
    _end: [lab, next]

live-demo/setting-up:
  de:
    den-cluster-mit-zwei-corosync-links-erstellen: [cluster-anlegen-und-beitreten, zwei-corosync-links-statt-eines-bonds, was-die-schritte-tun, die-bühne]
    das-qdevice-installieren: [das-qdevice-einrichten, die-dritte-stimme]
    die-stimmen-mit-pvecm-status-prüfen: [das-qdevice-mit-pvecm-status-prüfen, so-entscheidet-ffsplit-bei-gleichstand, kein-qdevice-bei-ungerader-node-zahl]
    den-ganzen-aufbau-ansehen: [der-ganze-aufbau-in-der-demo]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, zwei-fragen]
    _end: [weiter]
  en:
    create-the-cluster-with-two-corosync-links: [creating-and-joining-the-cluster, two-corosync-links-not-a-bond, what-the-steps-do, the-stage]
    install-the-qdevice: [setting-up-the-qdevice, the-third-vote]
    check-the-votes-with-pvecm-status: [checking-the-qdevice-with-pvecm-status, how-ffsplit-breaks-a-tie, avoid-a-qdevice-with-an-odd-number-of-nodes]
    watch-the-whole-setup: [watch-the-whole-setup-in-the-demo]
    check-yourself: [common-misconceptions, two-questions]
    _end: [next]

live-demo/operation:
  de:
    auf-jedem-node-einen-pool-anlegen-dazu-den-storage: [pools-und-storage-anlegen, zwei-pools-ein-name, ein-eintrag-für-beide, zwei-gäste-und-ein-herzschlag]
    was-ein-replikationslauf-kopiert: [replikation-einrichten, so-arbeitet-ein-replikationslauf, den-zeitplan-wählen-und-einen-lauf-wiederholen, die-daten-müssen-hinüber]
    mit-einer-live-migration-testen: [live-migration-mit-lokalen-disks, umziehen-während-sie-läuft, durchgerechnet]
    nicht-replizierte-daten-nach-einem-failover-retten: [figure-failover-return]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen]
    _end: [weiter]
  en:
    create-a-pool-on-each-node-and-one-storage: [creating-the-pools-and-storage, two-pools-one-name, one-entry-for-both, two-guests-and-a-heartbeat]
    what-a-replication-run-copies: [setting-up-replication, how-a-replication-run-works, choosing-a-schedule-and-retrying-a-failed-run, the-data-has-to-get-across]
    test-it-with-a-live-migration: [live-migration-with-local-disks, moving-while-it-runs, worked-through]
    rescue-unreplicated-data-after-a-failover: [figure-failover-return]
    check-yourself: [common-misconceptions, three-questions]
    _end: [next]

live-demo/failure:
  de:
    die-phasen-eines-failovers: [warum-die-dauer-des-failovers-schwankt, der-failover-im-log, ausfallzeit-und-datenverlust-messen, der-stecker, messen, scharf-stellen, durchgerechnet]
    bevor-der-ausgefallene-node-zurückkehrt: [figure-failover-return, nicht-replizierte-daten-retten, die-luft-anhalten, zurück]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen]
    _end: [übung, weiter]
  en:
    the-phases-of-a-failover: [why-the-failover-time-varies, the-failover-in-the-log, measuring-downtime-and-data-loss, the-plug, measuring, arming, worked-through]
    before-the-failed-node-returns: [figure-failover-return, rescuing-unreplicated-data, holding-ones-breath, back]
    check-yourself: [common-misconceptions, three-questions]
    _end: [lab, next]

sources/checking-sources:
  de:
    die-version-der-quelle-mit-ihrer-vergleichen: [drei-weitere-behauptungen, vier-behauptungen, wenn-die-dokumentation-vereinfacht]
    quellen-nach-verlässlichkeit-ordnen: [welche-quelle-entscheidet, zuerst-die-manpage, wem-glaubt-man, durchgerechnet]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen]
    _end: [weiter]
  en:
    compare-the-sources-version-with-yours: [three-more-claims, four-claims, when-documentation-simplifies]
    rank-your-sources: [which-source-should-you-trust, check-the-man-page-first, whom-to-believe, worked-through]
    check-yourself: [common-misconceptions, three-questions]
    _end: [next]

ceph/ceph-in-ten-minutes:
  de:
    osds-speichern-die-daten-monitore-führen-buch: [die-komponenten-von-ceph, ein-speicher-ohne-ort, durchgerechnet, den-ressourcenbaum-lesen, was-quorate-yes-bedeutet, fünf-tatsachen, was-der-haken-sagt]
    wie-ein-schreibzugriff-seine-drei-disks-findet: [der-weg-eines-schreibzugriffs]
    wie-viele-kopien-size-und-min_size: [crush-size-und-min_size, kopien-mit-regel]
    wie-viel-platz-nutzbar-ist: [nutzkapazität-von-ceph-und-zfs]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen, zwei-fragen]
    _end: [übung, weiter]
  en:
    osds-store-the-data-monitors-keep-track: [cephs-components, a-storage-without-a-place, worked-through, reading-the-resource-tree, what-quorate-yes-means, five-facts, what-the-check-says]
    how-a-write-finds-its-three-disks: [the-write-path, the-way-of-a-write]
    how-many-copies-size-and-min_size: [crush-size-and-min_size, copies-by-rule]
    how-much-space-is-usable: [usable-capacity-of-ceph-and-zfs]
    check-yourself: [common-misconceptions, three-questions, two-questions]
    _end: [lab, next]

ceph/zfs-or-ceph:
  de:
    ceph-wartet-auf-jede-kopie: [asynchrone-und-synchrone-replikation, zwei-arten-zu-kopieren]
    was-sollten-sie-wählen: [wann-genügt-zfs-wann-brauchen-sie-ceph, nutzbare-kapazität, durchgerechnet, platz-für-dieselben-disks, was-nicht-im-datenblatt-steht]
    zum-weiterlesen: [wo-sie-weiterlesen]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen]
    _end: [übung, weiter]
  en:
    ceph-waits-for-every-copy: [asynchronous-and-synchronous-replication, two-ways-to-copy]
    which-one-should-you-choose: [when-is-zfs-enough-and-when-do-you-need-ceph, usable-capacity, worked-through, room-on-the-same-disks, what-no-data-sheet-says]
    further-reading: [where-to-read-on]
    check-yourself: [common-misconceptions, three-questions]
    _end: [lab, next]

ceph/failure-test:
  de:
    der-erste-ausfall-eine-kurze-pause: [der-erste-node-fällt-aus]
    der-zweite-ausfall-hält-alles-an: [der-zweite-node-fällt-aus, warum-min_size-1-gefährlich-ist, drei-zähler-die-man-verwechselt, durchgerechnet, die-versuchung]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen]
    _end: [übung, weiter]
  en:
    the-first-failure-a-short-pause: [the-first-node-fails]
    the-second-failure-stops-everything: [the-second-node-fails, why-min_size-1-is-dangerous, three-counters-that-get-mixed-up, worked-through, the-temptation]
    check-yourself: [common-misconceptions, three-questions]
    _end: [lab, next]

exam/summary-and-exam:
  de:
    _top: [was-sich-seit-2022-geändert-hat, was-an-den-folien-heute-anders-ist, was-sich-seit-dem-vortrag-geändert-hat]
    fünf-risiken-fünf-schutzmaßnahmen: [kennzahlen-zu-verfügbarkeit-und-failover, fünf-risiken-fünf-werkzeuge, zahlen-die-man-behalten-sollte, durchgerechnet]
    ausfallzeit-und-datenverlust-im-failover-test-messen: [nach-dem-failover-erst-daten-retten-dann-replizieren, zurück-nach-dem-failover]
    ihre-eigenen-ergebnisse: [ihre-ergebnisse]
    testen-sie-ihr-wissen: [verbreitete-irrtümer, drei-fragen]
    _end: [weiter]
  en:
    _top: [what-has-changed-since-2022, what-is-different-about-the-slides-today, what-has-changed-since-the-talk]
    five-risks-five-safeguards: [key-figures-for-availability-and-failover, five-risks-five-tools, figures-worth-keeping, worked-through]
    measure-downtime-and-data-loss-in-a-failover-test: [after-a-failover-rescue-the-data-before-you-replicate, back-after-the-failover]
    your-own-results: [your-results]
    check-yourself: [common-misconceptions, three-questions]
    _end: [next]

how-to/after-failover:
  de:
    replikationsjobs-deaktivieren: [1-originale-schützen]
    ausgefallenen-node-einschalten: [2-node-zurückholen]
    alte-disks-umbenennen: [3-alte-disks-umbenennen]
    replikation-fortsetzen: [4-replikation-fortsetzen]
    gast-zurückmigrieren: [5-gast-zurückmigrieren]
  en:
    disable-the-replication-jobs: [1-protect-the-originals]
    switch-the-failed-node-on: [2-bring-the-node-back]
    rename-the-old-disks: [3-rename-the-old-disks]
    resume-replication: [4-resume-replication]
    migrate-the-guest-back: [5-migrate-the-guest-back]

how-to/build-cluster:
  de:
    proxmox-ve-auf-beiden-servern-installieren: [1-die-drei-rechner-installieren]
    den-direkten-kabeln-ihre-adressen-geben: [2-die-netze-einrichten]
    repositories-wählen-und-aktualisieren: [3-repositories-wählen-und-aktualisieren]
    uhren-prüfen: [4-die-uhren-prüfen]
    cluster-erstellen: [5-den-cluster-erstellen]
    qdevice-host-vorbereiten: [6-das-qdevice-hinzufügen]
    pools-anlegen: [7-pools-und-storage-anlegen]
    test-vm-anlegen: [8-eine-test-vm-replizieren]
    ha-einschalten: [9-ha-einschalten]
    backup-planen: [10-ein-backup-planen]
  en:
    install-proxmox-ve-on-both-servers: [1-install-the-three-machines]
    give-the-direct-cables-their-addresses: [2-set-up-the-networks]
    choose-the-repositories-and-update: [3-choose-the-repositories-and-update]
    check-the-clocks: [4-check-the-clocks]
    create-the-cluster: [5-create-the-cluster]
    prepare-the-qdevice-host: [6-add-the-qdevice]
    create-the-pools: [7-create-the-pools-and-the-storage]
    create-a-test-vm: [8-replicate-a-test-vm]
    turn-on-ha: [9-turn-on-ha]
    schedule-a-backup: [10-schedule-a-backup]

how-to/node-down:
  de:
    schritte: [1-node-zurückholen-oder-ausgeschaltet-halten]
    quorum-erzwingen: [2-quorum-herstellen]
    auf-ha-warten: [3-gäste-starten]
    ausgefallenen-node-aus-lassen: [4-node-wieder-anschließen-oder-entfernen]
  en:
    steps: [1-bring-the-node-back-or-keep-it-off]
    override-the-quorum: [2-restore-quorum]
    wait-for-ha: [3-start-the-guests]
    keep-the-failed-node-off: [4-reconnect-or-remove-the-node]

how-to/rejoin-node:
  de:
    gäste-nach-einem-failover-schützen: [1-gäste-nach-einem-failover-schützen]
    prüfen: [log-lesen, 2-log-lesen]
    corosyncconf-und-schlüssel-vergleichen: [3-corosyncconf-und-schlüssel-vergleichen]
    corosync-adressen-prüfen: [4-adressen-und-links-prüfen]
    cluster-dienste-neu-starten: [5-cluster-dienste-neu-starten]
    statusdienst-neu-starten: [6-statusdienst-pvestatd-prüfen]
  en:
    protect-guests-that-have-failed-over: [1-protect-guests-that-have-failed-over]
    checks: [read-the-log, 2-read-the-log]
    compare-corosyncconf-and-the-key: [3-compare-corosyncconf-and-the-key]
    check-the-corosync-addresses: [4-check-addresses-and-links]
    restart-the-cluster-services: [5-restart-the-cluster-services]
    restart-the-status-daemon: [6-check-the-status-daemon-pvestatd]

how-to/start-without-quorum:
  de:
    stimme-des-qdevice-entfernen: [1-stimme-des-qdevice-entfernen]
    erwartete-stimmen-senken: [2-erwartete-stimmen-senken]
    gäste-starten: [3-gäste-starten]
    nodes-nach-der-reparatur-zurückholen: [4-nodes-zurückholen]
    qdevice-wieder-mitzählen: [5-qdevice-wieder-mitzählen]
  en:
    remove-the-qdevices-vote: [1-remove-the-qdevices-vote]
    lower-the-expected-votes: [2-lower-the-expected-votes]
    start-the-guests: [3-start-the-guests]
    bring-the-nodes-back-once-they-are-repaired: [4-bring-the-nodes-back]
    restore-the-qdevices-vote: [5-restore-the-qdevices-vote]

how-to/add-corosync-link:
  de:
    ha-aussetzen: [1-ha-aussetzen]
    kopie-der-corosyncconf-bearbeiten: [2-kopie-der-corosyncconf-bearbeiten]
    kopie-aktivieren: [3-kopie-aktivieren]
    beide-links-prüfen: [4-beide-links-prüfen]
    ha-wieder-aktivieren: [5-ha-wieder-aktivieren]
  en:
    disarm-ha: [1-disarm-ha]
    edit-a-copy-of-corosyncconf: [2-edit-a-copy-of-corosyncconf]
    activate-the-copy: [3-activate-the-copy]
    check-both-links: [4-check-both-links]
    arm-ha-again: [5-arm-ha-again]

how-to/add-node:
  de:
    qdevice-entfernen: [1-cluster-vorbereiten]
    dem-cluster-beitreten: [2-dem-cluster-beitreten]
    fehlende-pools-anlegen: [3-storage-bereitstellen]
    gäste-replizieren: [4-gäste-replizieren]
    ha-regeln-erweitern: [5-ha-regeln-erweitern]
  en:
    remove-the-qdevice: [1-prepare-the-cluster]
    join-the-cluster: [2-join-the-cluster]
    create-the-missing-pools: [3-provide-the-storage]
    replicate-the-guests: [4-replicate-the-guests]
    extend-the-ha-rules: [5-extend-the-ha-rules]

how-to/back-up-and-restore:
  de:
    gast-sichern: [1-gast-sichern]
    replikation-prüfen: [2-replikation-prüfen]
    gast-herunterfahren: [3-gast-stoppen-oder-id-freigeben]
    backup-zurückspielen: [4-backup-zurückspielen]
    gast-starten: [5-gast-starten]
  en:
    back-up-the-guest: [1-back-up-the-guest]
    check-the-replication: [2-check-the-replication]
    shut-the-guest-down: [3-stop-it-or-free-its-id]
    restore-the-backup: [4-restore-the-backup]
    start-the-guest: [5-start-the-guest]

how-to/change-corosync-address:
  de:
    ha-aussetzen: [1-ha-aussetzen]
    adresse-der-netzwerkkarte-ändern: [2-adresse-der-netzwerkkarte-ändern]
    kopie-der-corosyncconf-bearbeiten: [3-kopie-der-corosyncconf-bearbeiten]
    kopie-aktivieren: [4-kopie-aktivieren]
    corosync-neu-starten: [5-corosync-neu-starten]
    ha-wieder-aktivieren: [6-ha-wieder-aktivieren]
  en:
    disarm-ha: [1-disarm-ha]
    change-the-cards-address: [2-change-the-cards-address]
    edit-a-copy-of-corosyncconf: [3-edit-a-copy-of-corosyncconf]
    activate-the-copy: [4-activate-the-copy]
    restart-corosync: [5-restart-corosync]
    arm-ha-again: [6-arm-ha-again]

how-to/clear-ha-error:
  de:
    ressource-deaktivieren: [1-ressource-deaktivieren]
    ursache-beheben: [2-ursache-beheben]
    ressource-starten: [3-ressource-starten]
  en:
    disable-the-resource: [1-disable-the-resource]
    fix-the-cause: [2-fix-the-cause]
    start-the-resource: [3-start-the-resource]

how-to/free-full-pool:
  de:
    iso-images-und-backups-löschen: [1-iso-images-und-backups-löschen]
    reservierung-aufheben: [2-reservierungen-aufheben]
    pve-cluster-neu-starten: [3-pve-cluster-neu-starten]
    snapshots-löschen: [4-snapshots-löschen]
    gäste-fortsetzen: [5-gäste-fortsetzen]
  en:
    delete-iso-images-and-backups: [1-delete-iso-images-and-backups]
    release-the-reservation: [2-release-reservations]
    restart-pve-cluster: [3-restart-pve-cluster]
    delete-the-snapshots: [4-delete-snapshots]
    resume-the-guests: [5-resume-the-guests]

how-to/grow-pool:
  de:
    probelauf-ausführen: [1-pool-vorbereiten]
    spiegel-hinzufügen: [2-disks-hinzufügen-oder-tauschen]
    auf-den-replikationszielen-wiederholen: [3-auf-replikationszielen-wiederholen]
  en:
    do-a-dry-run: [1-prepare-the-pool]
    add-the-mirror: [2-add-or-swap-the-disks]
    repeat-this-on-the-replication-targets: [3-repeat-on-replication-targets]

how-to/network-maintenance:
  de:
    ha-aussetzen: [1-ha-aussetzen]
    arbeit-erledigen: [2-arbeit-erledigen]
    links-und-stimmen-prüfen: [3-links-und-stimmen-prüfen]
    ha-wieder-aktivieren: [4-ha-wieder-aktivieren]
  en:
    disarm-ha: [1-disarm-ha]
    do-the-work: [2-do-the-work]
    check-links-and-votes: [3-check-links-and-votes]
    arm-ha-again: [4-arm-ha-again]

how-to/remove-dead-node:
  de:
    replikationsjobs-zum-node-löschen: [1-replikationsjobs-löschen]
    node-aus-den-ha-regeln-nehmen: [2-ha-regeln-ändern]
    node-entfernen: [3-node-entfernen]
    quorum-prüfen: [4-quorum-und-qdevice-prüfen]
    dateien-des-nodes-löschen: [5-dateien-des-nodes-löschen]
    ha-wieder-starten: [6-ha-wieder-starten]
  en:
    delete-the-replication-jobs-to-the-node: [1-delete-the-replication-jobs]
    take-the-node-out-of-the-ha-rules: [2-edit-the-ha-rules]
    remove-the-node: [3-remove-the-node]
    check-the-quorum: [4-check-quorum-and-qdevice]
    delete-the-nodes-files: [5-delete-the-nodes-files]
    start-ha-again: [6-start-ha-again]

how-to/repair-replication:
  de:
    replikat-auf-dem-ziel-umbenennen: [1-log-des-jobs-lesen, 2-ursache-beheben]
    prüfen-ob-ein-laufender-job-noch-vorankommt: [prüfen-ob-ein-job-in-syncing-noch-vorankommt]
    job-starten: [3-job-starten]
  en:
    rename-the-replica-on-the-target: [1-read-the-jobs-log, 2-remove-the-cause]
    see-whether-a-running-job-still-makes-progress: [see-whether-a-job-in-syncing-still-makes-progress]
    run-the-job: [3-run-the-job]

how-to/replace-boot-disk:
  de:
    disks-umstecken: [1-disks-umstecken]
    partitionstabelle-kopieren: [2-partitionstabelle-kopieren]
    zfs-partition-ersetzen: [3-zfs-partition-ersetzen]
    bootloader-installieren: [4-bootloader-installieren]
    alte-disk-entfernen: [5-alte-disk-entfernen]
  en:
    swap-the-disks: [1-swap-the-disks]
    copy-the-partition-table: [2-copy-the-partition-table]
    replace-the-zfs-partition: [3-replace-the-zfs-partition]
    install-the-boot-loader: [4-install-the-boot-loader]
    remove-the-old-disk: [5-remove-the-old-disk]

how-to/replace-data-disk:
  de:
    disks-umstecken: [1-disks-umstecken]
    disk-im-pool-ersetzen: [2-disk-im-pool-ersetzen]
    resilver-abwarten: [3-resilver-abwarten]
  en:
    swap-the-disks: [1-swap-the-disks]
    replace-the-disk-in-the-pool: [2-replace-it-in-the-pool]
    wait-for-the-resilver: [3-wait-for-the-resilver]

how-to/replace-qdevice:
  de:
    dienst-auf-dem-qdevice-host-installieren: [1-qdevice-host-vorbereiten]
    client-auf-jedem-node-installieren: [2-nodes-vorbereiten]
    altes-qdevice-entfernen: [3-altes-qdevice-entfernen]
    neues-qdevice-einrichten: [4-neues-qdevice-einrichten]
  en:
    install-the-service-on-the-qdevice-host: [1-prepare-the-qdevice-host]
    install-the-client-on-every-node: [2-prepare-the-nodes]
    remove-the-old-qdevice: [3-remove-the-old-qdevice]
    set-up-the-new-qdevice: [4-set-up-the-new-qdevice]

how-to/shut-down-cluster:
  de:
    risiken-beim-herunterfahren-per-usv: [den-cluster-von-einer-usv-herunterfahren-lassen]
    gäste-herunterfahren: [1-gäste-herunterfahren]
    local-resource-manager-stoppen: [2-ha-dienste-stoppen]
    nodes-herunterfahren: [3-nodes-herunterfahren]
    alles-wieder-einschalten: [4-alles-wieder-einschalten]
    gäste-starten: [5-gäste-starten]
  en:
    risks-of-a-shutdown-by-ups: [let-a-ups-shut-the-cluster-down]
    shut-down-the-guests: [1-shut-down-the-guests]
    stop-the-local-resource-managers: [2-stop-the-ha-services]
    shut-down-the-nodes: [3-shut-down-the-nodes]
    switch-everything-on: [4-switch-everything-on]
    start-the-guests: [5-start-the-guests]

how-to/start-from-replica:
  de:
    replikationsjobs-des-gasts-deaktivieren: [1-replikation-deaktivieren]
    konfiguration-verschieben: [2-konfiguration-verschieben]
    gast-starten: [3-gast-starten]
    zu-den-anderen-nodes-wieder-replizieren: [4-zu-anderen-nodes-wieder-replizieren]
  en:
    disable-the-guests-replication-jobs: [1-disable-replication]
    move-the-configuration: [2-move-the-configuration]
    start-the-guest: [3-start-the-guest]
    resume-replication-to-the-other-nodes: [4-resume-replication-to-other-nodes]

how-to/unlock-guest:
  de:
    lesen-warum-der-task-fehlgeschlagen-ist: [1-fehlgeschlagenen-task-finden, 1-gescheiterten-task-finden]
    sperre-aufheben: [2-sperre-aufheben]
    defekten-snapshot-löschen: [3-defekten-snapshot-löschen]
    gast-starten: [4-gast-starten]
  en:
    read-why-the-task-failed: [1-find-the-failed-task]
    remove-the-lock: [2-remove-the-lock]
    delete-the-broken-snapshot: [3-delete-a-broken-snapshot]
    start-the-guest: [4-start-the-guest]

how-to/update-node:
  de:
    prüfen: [check-size, check-qdevice, check-ceph]
    prüfen-welche-gäste-umziehen-können: [1-gäste-vorbereiten]
    wartungsmodus-einschalten: [2-gäste-verschieben]
    ha-auf-dem-anderen-node-stoppen: [3-übrige-nodes-absichern]
    aktualisieren-und-neu-starten: [4-aktualisieren-und-neu-starten]
    auf-den-node-warten: [5-auf-den-node-warten]
    wartungsmodus-ausschalten: [6-gäste-zurückholen]
  en:
    checks: [check-size, check-qdevice, check-ceph]
    see-which-guests-can-move: [1-prepare-the-guests]
    turn-on-maintenance-mode: [2-move-the-guests-away]
    stop-ha-on-the-other-node: [3-protect-the-other-nodes]
    update-and-reboot: [4-update-and-reboot]
    wait-for-the-node: [5-wait-for-the-node]
    turn-off-maintenance-mode: [6-bring-the-guests-back]
