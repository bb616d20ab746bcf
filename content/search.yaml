# The search's vocabulary. See "Search" in docs/authoring/how-to.md.

# Each line is one meaning, in both languages. Inflected forms match by their stem.
synonyms:
  - node host server hypervisor knoten
  - guest vm vms container ct lxc gast gäste maschine
  - disk drive hdd hdds ssd ssds nvme platte festplatte laufwerk datenträger
  - pool zpool storage datastore speicher
  - space capacity platz speicherplatz kapazität
  - usable nutzbar nutzkapazität nettokapazität
  - replication replicate replicated pvesr replikation replizierung replizieren repliziert replikationsjob
  - replica replikat replik
  - qdevice witness qnetd tiebreaker arbiter zeuge schiedsrichter
  - quorum quorate beschlussfähig
  - vote stimme
  - fencing fence fenced stonith gefenct gefenced
  - ha hochverfügbarkeit hochverfügbar
  - backup vzdump sicherung datensicherung
  - snapshot checkpoint schnappschuss
  - mirror raid1 spiegel spiegelung
  - network netzwerk netz lan
  - bond bonding lacp
  - address ip adresse
  - replace replacement swap exchange tauschen tausch austauschen austausch ersetzen ersatz wechseln
  - remove removal delete decommission delnode evict kick rid entfernen löschen rausnehmen herausnehmen
  - grow expand expansion extend enlarge increase vergrößern erweitern erweiterung
  - shrink reduce verkleinern schrumpfen
  - add adding hinzufügen ergänzen
  - join beitreten beitritt
  - import importieren
  - rollback rollen zurückrollen
  - dissolve disband uncluster auflösen
  - emergency notfall
  - unreachable unresponsive unerreichbar
  - grey gray grau
  - cdrom cd dvd iso
  - create setup build anlegen erstellen einrichten einrichtung aufbauen aufsetzen
  - change modify renumber ändern änderung änderbar umstellen
  - install installieren einspielen aufspielen
  - config configuration konfiguration konfig
  - shutdown shuttingdown powerdown poweroff herunterfahren runterfahren
  - abort aborted abbruch abbrechen abgebrochen bricht
  - gui ui webgui webui weboberfläche webinterface
  - usage utilisation utilization auslastung füllstand belegung
  - repair fix reparieren beheben
  - update upgrade patch patching aktualisieren aktualisierung updaten patchen
  - reboot restart neustart neustarten rebooten
  - maintenance wartung wartungsmodus wartungsarbeiten
  - migration migrate migrieren umziehen verschieben move
  - lock locked unlock sperre gesperrt entsperren
  - failed failure dead died broken faulty defective crashed dying down ausgefallen ausfall defekt kaputt tot abgestürzt fehlgeschlagen
    dies broke ausfällt ausfallen fehlschlägt scheitert gescheitert streikt spinnt
  - calculate calculation berechnen berechnet berechnung ausrechnen
  - two zwei
  - three drei
  - benefit advantage vorteil
  - login anmelden anmeldung einloggen
  - many viele wieviele anzahl
  - degraded beeinträchtigt
  - error fehler fehlermeldung fehlerzustand
  - hang stuck frozen freeze hängt hängen eingefroren
  - full voll vollgelaufen
  - lost lose loss verloren verlust
  - downtime outage ausfallzeit
  - checksum cksum prüfsumme
  - corruption corrupt corrupted bitrot korruption korrupt beschädigt
  - resilver resilvering rebuild
  - ram memory arbeitsspeicher
  - cpu cpus processor prozessor
  - hba hbas
  - osd osds
  - consumer desktop
  - endurance wearout wear dwpd tbw haltbarkeit verschleiß
  - compression compress kompression komprimierung komprimieren
  - deduplication dedup dedupe deduplizierung deduplikation
  - discard trim fstrim unmap
  - alert alerting notification notify alarm alarme alarmierung benachrichtigung
  - mail email
  - permission privilege berechtigung rechte
  - exam prüfung
  - certificate cert zertifikat
  - vmware esxi esx vsphere vcenter hyperv

# Words that say nothing about what is wanted, beside each language's usual stop words.
ignored: >-
  a proxmox pve ve please help get getting got need want way happens vs versus via
  hi hello thanks solved urgent problem problems issue issues howto tutorial best practice recommended possible
  today yesterday since suddenly still always anymore constantly just really also actually accidentally
  ok okay proper properly correctly safely anything something anyone seems trying tried make much
  work works working mean means meaning definition define explain explained difference differences
  exactly good better worth happen point purpose
  unable gets use using shows says keeps stays remains appears nearly almost
  tun geht gehts gibt bitte warum wieso weshalb wann mehr passiert lässt
  hallo danke hilfe gelöst dringend frage probleme vorgehen vorgehensweise empfehlung möglich
  heute gestern seit plötzlich immer ständig schon mal einfach eigentlich leider versehentlich trotz obwohl
  richtig korrekt besten jemand möchte brauche braucht darf beim ab nutzen benutzen verwenden
  steht stehen bleibt zeigt meldet sagt wirkt bringt klappt taucht weiterhin trotzdem fast
  funktioniert funktionieren schlägt schlagen schlug fehl wozu wofür wieviel bedeutet bedeuten bedeutung heißt macht genau
  unterschied unterschiede erklärt erklärung sinnvoll lohnt besser dürfen müssen greift dient versteht verstehen brauchen benötigt benötige

# Stop words that do have a meaning here. Without its apostrophe, the last is "ID".
kept: down off i'd

# Words that a longer query mentions without being about them. They affect the order, but never make a page fit.
incidentals:
  names: >-
    samsung seagate wd toshiba kingston crucial micron kioxia ironwolf evo dell hp hpe lenovo supermicro fujitsu
    minisforum nuc unifi ubiquiti mikrotik cisco netgear aruba fritzbox synology qnap truenas
    windows linux ubuntu debian nextcloud docker opnsense pfsense plex jellyfin pihole homeassistant
  # An event is incidental only after one of the prepositions: "after a reboot", "seit dem letzten Update".
  events: reboot update last letzten
  prepositions: after since following nach seit

# What tells a program's message from a question. A message needs a page that has its wording.
messageSigns:
  # Stock endings of many unrelated messages. Beside a subject, they affect the order but never make a page fit.
  endings: >-
    permission denied, operation not permitted, no such file or directory, command not found, failed with exit code,
    failed exit code, exit code, failed got timeout, got timeout, connection timed out, timed out, connection refused,
    connection reset by peer, broken pipe, input/output error, invalid argument, file exists, already exists,
    does not exist, no route to host, network is unreachable, can't connect to,
    device or resource busy, resource temporarily unavailable
  # How programs put things. Such a query needs a page that says much the same, but may also be a reader's sentence.
  diction: >-
    cannot, can't, could not, couldn't, unable to, failed to, no such, invalid, illegal, unknown, unexpected,
    unsupported, doesn't exist, already in use, already used, not found, not supported, does not support,
    doesn't support, not allowed, not implemented, not a, not valid, not available, not configured, specified,
    detected, too many, aborting
  # These make a message only together with a program's punctuation or a quoted name.
  trouble: failed, failure, error, timeout, not, no, missing, already, wrong, requires, required, must, denied
  # Words that readers use and programs hardly do. Programs print English, so German words count too.
  human: >-
    i, my, me, we, our, how, why, what, which, should, help, because, since, after, again, anymore, any more, won't,
    ich, mein, meine, wir, wie, warum, der, die, das, dem, den, ein, eine, und, oder, aber, ist, nicht, kein, keine,
    mit, ohne, nach, seit, bei, beim, auf, aus, von, vom, im, zu, zum, für, wegen, trotz

# What tells a question from an emergency. The first list that has a phrase of the query decides, and without one the query is a task.
# An ellipsis stands for up to six words, and ^ for the start of the query.
purposeSigns:
  # A lesson or the glossary leads, even if the query speaks of a failure.
  theory: >-
    what happens, what would happen, what if, how many, how much, how long, how often, difference, differences,
    can fail, may fail, survive, survives, tolerate, tolerates,
    was passiert, was geschieht, was ist wenn, was wenn, wie viele, wie viel, wieviele, wieviel, wie lange, wie oft,
    unterschied, unterschiede, ausfallen, verkraften, verkraftet,
    why … with two, why … with only two, warum … mit zwei, wieso … mit zwei
  # A guide or an error message leads. The query counts as having the word "failed".
  failure: >-
    not … work, not … working, doesn't … work, don't … work, didn't … work, won't … work, isn't … working, aren't … working,
    no longer works, no longer working, stopped working, stops working, never works, did not happen, didn't happen,
    fails, failing, failed, fail, broken, broke,
    funktioniert … nicht, funktionieren … nicht, nicht … funktioniert, funktioniert … kein, funktioniert … keine,
    klappt … nicht, geht … nicht, gehen … nicht, greift … nicht, schlägt … fehl, schlagen … fehl, schlug … fehl,
    fehlschlägt, fehlgeschlagen, scheitert, gescheitert, kaputt, streikt, spinnt
  # A guide or an error message leads.
  symptom: >-
    what to do, what do i do, what should i do, what can i do, what now, won't, will not, does not, doesn't,
    not starting, not booting, not responding, not arriving, not reachable, unreachable, not available,
    stuck, hangs, died, crashed, faulted, aborts,
    was tun, was nun, was jetzt, was mache ich, startet … nicht, starten … nicht, bootet … nicht, läuft … nicht, laufen … nicht,
    kommt … nicht, kommen … nicht, reagiert … nicht, antwortet … nicht, lässt sich … nicht, lassen sich … nicht, nicht erreichbar,
    nicht verfügbar, bricht … ab, hängt, hängen, ausgefallen, abgestürzt, defekt, defekte, defekten
  # The reader wants steps, although the query is a question.
  task: how to, how do i, how can i, how do you, how do we, how should i, wie kann ich, wie kann man, was muss ich
  # The glossary leads if it has the term, and otherwise a lesson.
  definition: >-
    what is, what's, what are, what does, what do, meaning, definition, define, stand for,
    was ist, was genau ist, was versteht man, was sind, was bedeutet, was bedeuten, was heißt, was macht, bedeutung, wofür steht
  # A lesson or the glossary leads.
  explanation: >-
    ^what, why, ^which, ^where, when does, when should, when to, how does, how do, how is, how are, how full, how big, how large,
    how fast, how safe, ^can i, ^can the, ^can a, ^can you, ^do, ^does, ^is, ^are, ^should, do i need, worth, vs, versus,
    better, explain, explained, benefits, advantages, disadvantages,
    ^was, warum, wieso, weshalb, wozu, wofür, ^welche, ^welcher, ^welches, ^welchen, ^wann, ^wo, wie funktioniert,
    wie funktionieren, wie arbeitet, wie läuft, wie voll, wie groß, wie schnell, wie sicher, ^kann man, ^darf, ^ist, ^sind,
    ^soll, ^sollte, ^braucht, brauche ich, braucht man, reicht, reichen, lohnt, sinnvoll, besser, erklärt, erklärung, vorteile, nachteile

# Further terms for pages, by address. A guide's usually belong in its front matter.
# A ticket's terms name its symptom, never a cause.
pages:
  course/:
    en: [webinar, talk, two hours, course overview, short route]
    de: [Webinar, Vortrag, zwei Stunden, Kursübersicht, kurzer Weg]
  first-hour/:
    en: [quick start, quickstart]
    de: [Schnellstart]
  practice/:
    en: [flash cards, flashcards, quiz, quizzes, daily puzzle, practice questions, ready for the exam]
    de: [Karteikarten, Lernkarten, Quiz, Rätsel des Tages, Übungsfragen, Prüfungsvorbereitung]
  how-to/node-down/:
    en: [emergency, HA failed, failover failed, HA does not restart the VM on the other node, node does not boot, VM does not start, VMs do not start, "node dead, VMs won’t start", dead node, hardware failure, "server or box won’t boot", cluster is down after a power outage, Connection timed out (595), Connection refused (595)]
    de: [Notfall, HA fehlgeschlagen, Failover fehlgeschlagen, Knoten bootet nicht, VM startet nicht, VMs starten nicht, Hardwaredefekt, Server fährt oder kommt nicht mehr hoch, Cluster nach Stromausfall kaputt, Connection timed out (595), Connection refused (595), Verbindungsfehler 595]
  how-to/rejoin-node/:
    en: [node does not rejoin after being offline for days or weeks, Unable to get local IP address, network is down]
    de: [Knoten war tagelang oder wochenlang offline, Knoten ist nicht mehr im Cluster sichtbar, Knoten kommt nicht mehr in den Cluster, Unable to get local IP address, beide Knoten sehen sich nicht mehr, Netzwerk ausgefallen]
  how-to/start-without-quorum/:
    en: [second node is switched off and no VM autostarts on the first, cannot write to /etc/pve]
    de: [zweiter Knoten ist ausgeschaltet und keine VM startet automatisch, "zweiter Knoten läuft nur bei Bedarf, um Strom zu sparen"]
  how-to/remove-dead-node/:
    en: [remove an old server from the cluster, removed node is still in the GUI]
    de: [alten Server aus dem Cluster entfernen, entfernter Knoten steht noch in der GUI]
  how-to/repair-replication/:
    en: [replication has stopped or no longer runs, has been modified since most recent snapshot, replication is slow]
    de: [Replikation läuft nicht mehr, Replikation zum Zielknoten geht nicht mehr, has been modified since most recent snapshot, Replikation ist langsam]
  how-to/replace-data-disk/:
    en: [Sufficient replicas exist for the pool to continue functioning in a degraded state, replace a ZFS disk, mirror failed]
    de: [Sufficient replicas exist for the pool to continue functioning in a degraded state, ZFS-Festplatte tauschen, Mirror defekt]
  how-to/unlock-guest/:
    en: &other-locks ['CT is locked (mounted, rollback, clone, create, disk)']
    de: *other-locks
  how-to/clear-ha-error/:
    en: &ha-refuses ['command ha-manager set --state started failed: exit code 255']
    de: *ha-refuses
  how-to/update-node/:
    en: ["pve8to9, mixed versions in a cluster"]
    de: ["pve8to9, verschiedene Versionen im Cluster mischen"]
  how-to/grow-pool/:
    en: [must the disks of a mirror be the same size, two bigger disks for a mirror]
    de: [müssen die Disks eines Mirrors gleich groß sein, zwei größere Platten für den Mirror]
  how-to/add-node/:
    en: [second node cannot join the cluster, adding a node failed, reinstall a node, replace a broken server]
    de: [zweiter Knoten kann dem Cluster nicht beitreten, Knoten hinzufügen fehlgeschlagen, Knoten neu installieren, defekten Server ersetzen]
  how-to/start-from-replica/:
    en: [get the VMs off a dead node]
    de: [VMs von einem toten Knoten holen]
  how-to/set-up-alerts/:
    en: ["no email arrives, email failed"]
    de: ["keine Mail kommt an, Mailversand fehlgeschlagen"]
  how-to/replace-boot-disk/:
    en: [boot disk failed, rpool disk failed]
    de: [Bootplatte defekt, Systemplatte defekt, Disk im rpool defekt]
  how-to/error-messages/:
    en: ['dissolve, destroy or delete a cluster', 'leave the cluster, go back to standalone, make a node standalone again without reinstalling', undo pvecm create, migration fails, live migration fails, "VM won’t migrate", error codes, remove a node and keep its VMs, Migrate button is greyed out or disabled]
    de: ['Cluster auflösen, löschen oder rückgängig machen', 'Cluster verlassen, Knoten ohne Neuinstallation wieder als Standalone betreiben', Migration fehlgeschlagen, Live-Migration fehlgeschlagen, Migration geht nicht, Migration bricht ab, Fehlercodes, "Cluster auflösen, ohne die VMs zu verlieren", Schaltfläche Migrieren ist ausgegraut]
  how-to/error-messages/#waiting-for-quorum:
    en: [cluster join hangs]
    de: [Cluster-Beitritt hängt]
  how-to/error-messages/#cfs-lock-timeout:
    en: &lock-timeout [got lock timeout aborting command]
    de: *lock-timeout
  how-to/error-messages/#link-down:
    en: [Corosync link is down or flapping]
    de: [Corosync-Link ist ausgefallen oder flattert]
  how-to/error-messages/#token-lost:
    en: [Corosync is unstable or has token timeouts during backups]
    de: [Corosync ist instabil oder hat Token-Timeouts während des Backups]
  how-to/error-messages/#no-web-interface:
    en: [web interface or GUI is not reachable on port 8006, web GUI is down]
    de: [Weboberfläche auf Port 8006 nicht erreichbar, Weboberfläche ausgefallen]
  how-to/error-messages/#login-failed:
    en: [cannot log in to the web interface any more, cannot log in while the other node is off]
    de: [kann mich nicht mehr an der Weboberfläche anmelden, Anmeldung fehlgeschlagen, "Login geht nicht, wenn der andere Knoten aus ist"]
  how-to/error-messages/#invalid-ticket:
    en: [logged out of the web interface, 'time or clock is wrong on a node', "clocks of the nodes differ, chrony or NTP"]
    de: ['aus der Weboberfläche abgemeldet', Uhrzeit auf einem Knoten falsch, "Uhrzeit der Knoten ist unterschiedlich, chrony oder NTP"]
  how-to/error-messages/#node-has-guests:
    en: [cannot join a cluster with existing VMs]
    de: [Beitritt zum Cluster mit vorhandenen VMs schlägt fehl]
  how-to/error-messages/#node-was-in-cluster:
    en: [node cannot join because it was in another cluster]
    de: [Knoten kann nicht beitreten und war früher in einem anderen Cluster]
  how-to/error-messages/#enterprise-repository:
    en: [apt update fails without a subscription, no-subscription repository]
    de: [apt update schlägt ohne Subscription fehl, No-Subscription-Repository]
  how-to/error-messages/#start-failed:
    en: [Failed to run lxc.hook.pre-start for container]
    de: [Failed to run lxc.hook.pre-start for container]
  how-to/error-messages/#guest-in-ha:
    en: [cannot delete a VM under HA, delete or remove a replicated VM]
    de: [VM unter HA lässt sich nicht löschen, replizierte VM löschen oder entfernen]
  how-to/error-messages/#bridge-missing:
    en: [bridge is missing on the other node]
    de: [Bridge fehlt auf dem anderen Knoten]
  how-to/error-messages/#no-memory:
    en: [not enough RAM to start a VM]
    de: [zu wenig RAM für den Start einer VM]
  how-to/error-messages/#shutdown-timeout:
    en: [VM does not shut down, shutdown of a VM hangs, VM does not stop]
    de: [VM lässt sich nicht herunterfahren, VM fährt nicht herunter, VM geht nicht aus]
  how-to/error-messages/#local-cdrom:
    en: [migration fails with a mounted ISO, "can’t migrate local cdrom drive"]
    de: [Migration schlägt wegen eingelegtem ISO fehl, "can’t migrate local cdrom drive"]
  how-to/error-messages/#local-devices:
    en: [USB device blocks the migration, cannot migrate with PCI passthrough, HA or failover with USB passthrough, "can’t migrate VM with local devices"]
    de: [Migration bricht wegen USB-Gerät ab, Migration mit PCI-Passthrough, HA oder Failover mit USB-Passthrough, "can’t migrate VM with local devices"]
  how-to/error-messages/#local-snapshot:
    en: [cannot live migrate a VM with snapshots]
    de: [Live-Migration einer VM mit Snapshots schlägt fehl]
  how-to/error-messages/#migration-ssh:
    en: [migration fails with an SSH key error]
    de: [Migration schlägt wegen SSH-Schlüssel fehl]
  how-to/error-messages/#container-running:
    en: [move a container without downtime]
    de: [Container ohne Ausfallzeit verschieben]
  how-to/error-messages/#bind-mount:
    en: [cannot migrate a container with a bind mount]
    de: [Container mit Bind-Mount lässt sich nicht migrieren]
  how-to/error-messages/#no-snapshots:
    en: [cannot take a snapshot of a VM or container, snapshot button is greyed out, bind mount point prevents snapshots, snapshot failed]
    de: [Snapshot einer VM oder eines Containers lässt sich nicht erstellen, Snapshot kann nicht erstellt werden, Snapshot ist ausgegraut, Bind-Mount verhindert Snapshots, Snapshot fehlgeschlagen]
  how-to/error-messages/#not-most-recent-snapshot:
    en: [cannot roll back to an older or earlier snapshot, rollback fails]
    de: [Rollback auf einen älteren oder früheren Snapshot geht nicht, Rollback schlägt fehl]
  how-to/error-messages/#pool-missing:
    en: ['ZFS pool is missing, gone or not imported after a reboot', storage has a question mark, Failed to start Import ZFS pool]
    de: ['ZFS-Pool fehlt, ist weg oder verschwunden nach dem Neustart', Pool wird nicht importiert, Storage hat ein Fragezeichen, Failed to start Import ZFS pool]
  how-to/error-messages/#pool-of-another-system:
    en: [import a ZFS pool after a reinstall or on another server]
    de: [ZFS-Pool nach Neuinstallation oder auf anderem Server importieren]
  how-to/error-messages/#pool-devices-missing:
    en: [pool does not import without its SLOG]
    de: [Pool lässt sich ohne SLOG nicht importieren]
  how-to/error-messages/#pool-suspended:
    en: [ZFS pool is suspended, zpool commands hang]
    de: [ZFS-Pool ist suspended oder angehalten, zpool-Befehle hängen]
  how-to/error-messages/#permanent-errors:
    en: [scrub found data errors that it cannot repair]
    de: [Scrub findet nicht reparierbare Datenfehler]
  how-to/error-messages/#storage-offline:
    en: [NFS or SMB storage is offline or unreachable, "NAS is gone, and df or pvesm status hangs", node hangs after an NFS share has gone offline, storage is not available]
    de: [NFS- oder SMB-Storage ist offline oder nicht erreichbar, "NAS ist weg, df oder pvesm status hängt", "Knoten hängt, weil die NFS-Freigabe weg ist", Storage ist nicht verfügbar]
  how-to/error-messages/#node-certificate:
    en: [certificate error after joining]
    de: [Zertifikatsfehler nach dem Beitritt]
  how-to/error-messages/#rename-node:
    en: [change the hostname or node name]
    de: [Hostname oder Knotenname ändern, Knoten umbenennen]
  how-to/error-messages/#ha-request-state:
    en: [HA VM stays stopped after a quick shutdown and start, VM keeps restarting after poweroff]
    de: [HA-VM bleibt nach Shutdown und Start gestoppt, VM startet nach dem Ausschalten immer wieder, VM geht nach dem Herunterfahren von selbst wieder an]
  how-to/error-messages/#ha-start-order:
    en: ["boot order, startup delay or dependencies of HA VMs"]
    de: ["Bootreihenfolge, Startverzögerung oder Abhängigkeiten von HA-VMs"]
  how-to/error-messages/#kernel-boot:
    en: ["kernel panic, pin or boot an older kernel"]
    de: ["Kernel Panic, alten Kernel booten oder pinnen"]
  how-to/error-messages/#oom-kill:
    en: ["OOM killer, VM stops by itself"]
    de: ["OOM-Killer, VM geht von selbst aus"]
  how-to/error-messages/#console-failed:
    en: [noVNC console or shell of another node fails to connect]
    de: [noVNC-Konsole oder Shell eines anderen Knotens verbindet nicht]
  how-to/error-messages/#ha-not-allowed:
    en: [HA rule blocks a manual migration]
    de: [HA-Regel verhindert die manuelle Migration]
  how-to/error-messages/#ha-migration-requested:
    en: ["HA migration does nothing, VM migrates back", stop a VM from moving back]
    de: ["HA-Migration tut nichts, VM wandert zurück", VM soll nicht zurückwandern]
  how-to/error-messages/#machine-too-new:
    en: [migrate from a newer to an older version]
    de: [von neuerer auf ältere Version migrieren]
  how-to/error-messages/#storage-not-on-node:
    en: [pool or storage has a different name on the second node]
    de: [Pool oder Storage heißt auf dem zweiten Knoten anders]
  how-to/error-messages/#no-network-after-move:
    en: [VM is unreachable on the other node, container has no internet after migrating]
    de: [VM ist auf dem anderen Knoten nicht erreichbar, Container hat nach der Migration kein Internet]
  how-to/error-messages/#resize-disk:
    en: ["grow, extend or shrink a VM’s virtual disk", guest does not see the larger disk]
    de: [virtuelle Festplatte einer VM erweitern oder verkleinern, "Festplatte vergrößert, aber der Gast sieht den Platz nicht"]
  how-to/error-messages/#freeze:
    en: ["fs-freeze, guest-fsfreeze-freeze hangs"]
    de: ["fs-freeze, guest-fsfreeze-freeze hängt"]
  how-to/error-messages/#boot-pool:
    en: [boot is stuck in initramfs or BusyBox]
    de: [Boot hängt in initramfs oder BusyBox]
  how-to/error-messages/#pool-features:
    en: [should I upgrade the pool after an update, zpool upgrade]
    de: [Pool nach einem Update upgraden, zpool upgrade]
  how-to/error-messages/#io-delay:
    en: ["high iowait, ZFS or VMs are slow, poor write performance", everything is slow during a backup]
    de: ["hoher IO-Wait, ZFS oder VMs sind langsam, schlechte Schreibleistung", während des Backups ist alles langsam]
  how-to/error-messages/#thin-pool-missing:
    en: [local-lvm has a question mark or local-zfs is missing after joining, storage status is unknown on the new node]
    de: [local-lvm hat ein Fragezeichen oder local-zfs fehlt nach dem Beitritt, Storage ist auf dem neuen Knoten unknown]
  how-to/error-messages/#backup-server:
    en: [PBS is unreachable]
    de: [PBS nicht erreichbar]
  how-to/error-messages/#two-sites:
    en: ["stretched cluster, node at a remote location over WAN or WireGuard", latency is too high for Corosync]
    de: ["Stretched Cluster, Knoten an einem entfernten Standort über WAN oder WireGuard", Latenz ist zu hoch für Corosync]
  how-to/error-messages/#keep-apart:
    en: ["anti-affinity, two VMs must never run on the same node"]
    de: ["Anti-Affinität, zwei VMs sollen nie auf demselben Knoten laufen"]
  how-to/error-messages/#restore-file:
    en: [file restore with PBS]
    de: [einzelne Datei mit PBS wiederherstellen]
  how-to/error-messages/#apt-hook:
    en: [upgrade wants to remove proxmox-ve]
    de: [Upgrade will proxmox-ve entfernen]
  drills/#vm-start:
    en: [VM does not start, start failed]
    de: [VM startet nicht, Start fehlgeschlagen]
  drills/#red-node:
    en: [node is red or grey, question mark or red cross, node offline]
    de: [Knoten ist rot oder grau, Fragezeichen oder rotes Kreuz, Knoten offline]
  drills/#reboot:
    en: [node reboots unexpectedly or by itself, random reboot, node rebooted]
    de: [Knoten startet unerwartet oder von selbst neu, spontaner Neustart]
  drills/#storage:
    en: [storage or pool hangs, storage inactive]
    de: [Speicher oder Pool hängt, Storage inaktiv]
  drills/#join:
    en: [join cluster fails, cannot add node]
    de: [Cluster beitreten schlägt fehl, Knoten lässt sich nicht hinzufügen]
  drills/#migration:
    en: [migration aborted, cannot migrate VM, live migration failed]
    de: [migration aborted, VM lässt sich nicht migrieren, Live-Migration fehlgeschlagen]
  clustering/what-a-cluster-is/:
    en: [create a cluster, add or join a node, pvecm create, pvecm add, benefits of a cluster, difference between a cluster and HA, what Corosync and pmxcfs do]
    de: [Cluster erstellen, Knoten hinzufügen oder beitreten, pvecm create, pvecm add, Vorteile eines Clusters, Unterschied zwischen Cluster und HA, was Corosync und pmxcfs machen]
  clustering/central-management/:
    en: [datacenter view, central management, cluster-wide or local settings, what is stored in /etc/pve]
    de: [Rechenzentrum, zentrale Verwaltung, clusterweite oder lokale Einstellungen, was in /etc/pve gespeichert ist]
  clustering/live-migration/:
    en: [move a VM, move a running VM to another node, vMotion, CPU type and EVC, different or mixed CPUs in a cluster, migration is slow or never ends, VM crashes or hangs after a migration, difference between live migration and HA or failover]
    de: [VM verschieben, laufende VM auf einen anderen Knoten verschieben, vMotion, CPU-Typ und EVC, unterschiedliche oder verschiedene CPUs im Cluster, Migration ist langsam oder dauert ewig, VM stürzt nach der Migration ab oder hängt, Unterschied zwischen Live-Migration und HA oder Failover]
  clustering/quorum/:
    en: [no quorum, split brain, how many nodes or votes, why three nodes, odd or even number of nodes, minimum number of nodes for HA, how many nodes may fail, majority, why /etc/pve is read-only]
    de: [kein Quorum, Split-Brain, wie viele Knoten oder Stimmen, warum drei Knoten, ungerade oder gerade Anzahl von Knoten, wie viele Knoten mindestens für HA, wie viele Knoten dürfen ausfallen, Mehrheit, warum /etc/pve schreibgeschützt ist]
  dual-node/architecture/:
    en: [two-node cluster, 2 node HA without shared storage, are two servers enough for HA, pool must have the same name on both nodes, HA and failover with local storage]
    de: [Cluster mit zwei Knoten, 2-Node-HA ohne gemeinsamen Speicher, reichen zwei Server für HA, Pool muss auf beiden Knoten gleich heißen, HA und Failover mit lokalem Speicher]
  dual-node/networks/:
    en: [how many network cards or ports, dedicated Corosync network, wiring plan, which firewall ports must be open between the nodes and the QDevice, separate NIC for Corosync, "how fast the network must be: 1 or 10 Gbit, bandwidth for replication", how many Corosync links]
    de: [wie viele Netzwerkkarten oder Ports, eigenes Netz für Corosync, Verkabelung, welche Firewall-Ports müssen zwischen Knoten und QDevice offen sein, eigene Netzwerkkarte für Corosync, "wie schnell das Netzwerk sein muss: 1 oder 10 Gbit, Bandbreite für die Replikation", wie viele Corosync-Links]
  dual-node/replication/:
    en: [set up replication, schedule and interval, how much data is lost, how often to replicate, replication is no backup, replicate to a NAS or to a server outside the cluster, pve-zsync, what pending means in pvesr status, difference between replication and backup, data loss with replication]
    de: [Replizierung einrichten, Zeitplan und Intervall, wie viele Daten gehen verloren, wie oft replizieren, Replikation ersetzt kein Backup, Replikation auf ein NAS oder einen Server außerhalb des Clusters, pve-zsync, was pending in pvesr status bedeutet, Unterschied zwischen Replikation und Backup, Datenverlust bei der Replikation]
  dual-node/qdevice/:
    en: [witness, third vote on a Raspberry Pi, "where to run the QDevice: NAS, backup server or VM", what happens when the QDevice fails, QDevice as a VM on one of the nodes]
    de: [Witness, dritte Stimme auf einem Raspberry Pi, "wo das QDevice laufen darf: NAS, Backup-Server oder VM", "was passiert, wenn das QDevice ausfällt", QDevice als VM auf einem der Knoten]
  dual-node/fencing/:
    en: [how long a failover takes, why a node reboots itself, watchdog reset, speed up or shorten the failover time, where the MTTR comes from, HA guest stuck in the state fence, CRM and LRM, how long until a VM restarts after a crash]
    de: [wie lange ein Failover dauert, warum ein Knoten von selbst neu startet, Watchdog-Reset, Failover beschleunigen, Failover-Zeit oder Umschaltzeit verkürzen, woher die MTTR kommt, HA-Gast hängt im Zustand fence, CRM und LRM, wie lange eine VM bei einem Ausfall weg ist]
  from-vmware/:
    en: [vMotion, vSAN, witness, DRS, load balancing, 'shared storage: SAN, NAS, iSCSI, NFS', import or migrate VMs from VMware]
    de: [vMotion, vSAN, Witness, DRS, Lastverteilung oder Load Balancing, 'gemeinsamer Speicher: SAN, NAS, iSCSI, NFS', VMs von VMware importieren oder migrieren]
  zfs/pools/:
    en: [ZFS uses too much RAM, high memory usage, limit the ARC, SSD as a read cache, L2ARC or special device, pools instead of partitions]
    de: [ZFS braucht zu viel RAM, hohe RAM-Auslastung, ARC begrenzen, SSD als Cache, L2ARC oder Special Device, Pool statt Partition]
  live-demo/setting-up/:
    en: [add a node to the cluster, set up a QDevice, network bond or NIC teaming]
    de: [Knoten hinzufügen, QDevice einrichten, Netzwerk-Bond oder NIC-Teaming]
  dual-node/configuring-ha/:
    en: [set up HA, enable high availability for a VM, "HA groups are gone in Proxmox VE 9, node affinity rules", "turn off failback, nofailback"]
    de: [HA einrichten, HA für eine VM aktivieren, "HA-Gruppen fehlen in Proxmox VE 9, Node-Affinitätsregeln", "Failback abschalten, nofailback"]
  getting-started/arriving/:
    en: [downtime and data loss, high availability at a glance, does HA help against ransomware, HA does not mean zero downtime]
    de: [Ausfallzeit und Datenverlust, Hochverfügbarkeit im Überblick, Wiederanlaufzeit oder Wiederherstellungszeit, hilft HA gegen Ransomware, HA heißt nicht ohne Ausfallzeit]
  availability/formula/:
    en: [MTBF, MTTR, MTTF]
    de: [MTBF, MTTR, MTTF]
  availability/table/:
    en: [SLA or service level agreement, uptime in per cent]
    de: [SLA oder Service Level Agreement, Uptime in Prozent]
  stages/same-faults/:
    en: [email alert, no mail when a disk fails, monitoring, what to monitor, eleven faults compared]
    de: [E-Mail-Alarm, keine Mail bei Ausfall einer Disk, Monitoring, Überwachung, was überwachen, elf Fehler im Vergleich]
  stages/choosing/:
    en: [sizing, N+1 and admission control, RAM reserve for a failover]
    de: [Sizing, Cluster dimensionieren, Dimensionierung, N+1 und Admission Control, RAM-Reserve für den Failover]
  raid/write-hole/:
    en: [RAID-5 or RAID-6, 'capacity, URE and rebuild', how long a resilver takes]
    de: [RAID-5 oder RAID-6, 'Datenkapazität, URE und Rebuild', wie lange ein Resilver dauert]
  raid/layers/:
    en: [which SSD to buy, consumer or enterprise SSD, datacenter SSD, SSD wearout, RAID controller in IT mode, ZFS on hardware RAID, storage layers]
    de: [welche SSD kaufen, Consumer- oder Enterprise-SSD, Datacenter-SSD, SSD-Wearout, RAID-Controller im IT-Mode, ZFS auf Hardware-RAID, Storage-Schichten]
  zfs/copy-on-write/:
    en: [data loss on ZFS in a power outage or power failure, sync=disabled, ZFS write cache]
    de: [Datenverlust auf ZFS bei Stromausfall, sync=disabled, Schreibcache für ZFS]
  zfs/snapshots/:
    en: [rollback to a snapshot, difference between a snapshot and a backup, how much space snapshots take up]
    de: [Rollback auf einen Snapshot, Unterschied zwischen Snapshot und Backup, wie viel Platz Snapshots belegen]
  zfs-limits/usable-capacity/:
    en: [mirror or RAIDZ for VMs, RAIDZ overhead, zpool list shows more space than zfs list, less space than expected, "RAIDZ1 or RAIDZ2: how many disks, and how many may fail"]
    de: [Mirror oder RAIDZ für VMs, RAIDZ-Overhead, zpool list zeigt mehr Platz als zfs list, weniger Platz als erwartet, "RAIDZ1 oder RAIDZ2: wie viele Disks, und wie viele ausfallen dürfen"]
  zfs-limits/utilisation/:
    en: [thin provisioning, overprovisioning, discard and TRIM, space is not freed after deleting files, 80 per cent rule]
    de: [Thin Provisioning, Überprovisionierung, Discard und TRIM, Speicherplatz wird nach dem Löschen nicht freigegeben, 80-Prozent-Regel]
  zfs-limits/shrinking/:
    en: [remove a vdev, undo zpool add, convert RAIDZ1 to RAIDZ2 or to mirrors]
    de: [vdev entfernen, zpool add rückgängig machen, RAIDZ1 in RAIDZ2 oder Mirrors umwandeln]
  live-demo/failure/:
    en: [what happens when a node fails, what happens to the VMs when a node crashes, how HA works]
    de: ["was passiert, wenn ein Knoten ausfällt", was mit den VMs beim Ausfall eines Knotens passiert, wie HA funktioniert]
  zfs/basics/:
    en: [difference between mirror and RAIDZ, what happens when a disk fails, RAID-10 or striped mirrors, difference between a zvol and a dataset, why ZFS, "vdev, pool and zvol", benefits of ZFS, which RAID level for VMs]
    de: [Unterschied zwischen Mirror und RAIDZ, "was passiert, wenn eine Disk ausfällt", RAID-10 oder Striped Mirror, Unterschied zwischen Zvol und Dataset, warum ZFS, "vdev, Pool und Zvol", Vorteile von ZFS, welches RAID-Level für VMs]
  zfs-limits/growing/:
    en: [why a pool should stay below 80 per cent, whether a RAIDZ can grow by adding a single disk]
    de: [warum ein Pool unter 80 Prozent bleiben soll, ob ein RAIDZ um eine einzelne Disk wachsen kann]
  raid/silent-corruption/:
    en: [bit rot]
    de: [Bit Rot]
  tools/plan-a-cluster/:
    en: [sizing calculator, which hardware to buy, how much RAM and how many disks does a cluster need, architecture chooser, proposal for the manager]
    de: [Sizing-Rechner, welche Hardware kaufen, wie viel RAM und wie viele Disks braucht ein Cluster, Cluster dimensionieren, Vorschlag für die Geschäftsführung]
  tools/availability-calculator/:
    en: [uptime calculator, SLA calculator, downtime calculator, annual failure rate, annualized failure rate, AFR]
    de: [Uptime-Rechner, SLA-Rechner, Ausfallzeit berechnen, jährliche Ausfallrate, AFR]
  tools/vdev-builder/:
    en: [RAIDZ calculator, vdev builder, calculate capacity]
    de: [RAIDZ-Rechner, vdev-Baukasten, Kapazität berechnen]
  tools/pool-planner/:
    en: [pool expansion planner, plan a pool change]
    de: [Pool-Erweiterung planen, Pool-Umbau planen]
  tools/vdev-removal/:
    en: [vdev removal check]
    de: [Entfernen eines vdevs prüfen]
  ceph/zfs-or-ceph/:
    en: [Ceph or ZFS replication for three small nodes, how many nodes Ceph needs, difference between replication and shared storage]
    de: [Ceph oder ZFS-Replikation bei drei kleinen Knoten, wie viele Knoten Ceph braucht, Unterschied zwischen Replikation und gemeinsamem Speicher]
  zfs/checksums/:
    en: ["how often to scrub, scrub schedule", difference between scrub and resilver, "READ, WRITE and CKSUM in zpool status"]
    de: ["wie oft Scrub, Zeitplan für den Scrub", Unterschied zwischen Scrub und Resilver, "READ, WRITE und CKSUM in zpool status"]
  presenter/:
    en: [presenting, PowerPoint]
    de: [Vortragen, PowerPoint]
  sources/checking-sources/:
    en: [checking sources, outdated guides]
    de: [Quellen prüfen, veraltete Anleitungen]
  ceph/ceph-in-ten-minutes/:
    en: [reading the screenshot of three nodes with Ceph]
    de: [Screenshot mit drei Nodes und Ceph lesen]
  # On a lesson, "Wartung" would keep the guides from leading for that word alone.
  glossary/#noout:
    en: [Ceph maintenance]
    de: [Ceph-Wartung]
  exam/summary-and-exam/:
    en: [failover test, summary and exam, test whether HA works]
    de: [Failover testen, Zusammenfassung und Prüfung, "testen, ob HA funktioniert"]
  about/:
    en: [Proxmox VE 9.3, simulated Proxmox VE version]
    de: [Proxmox VE 9.3, simulierte Version von Proxmox VE]
