title: Cluster aufbauen, ausfallen lassen und reparieren
intro: Sie haben zwei simulierte Proxmox-Server (PMX1 und PMX2) und eine virtuelle Maschine mit einem Webshop (VM 100, Name „web“). Sie soll einen Stromausfall überstehen. Hier geht nichts kaputt, und Ihr Stand wird gespeichert.
onHardware: Dialoge und Befehle sind dieselben, aber Debian lehnt bei `pvecm qdevice setup` das Passwort von root ab, und `apt update` meldet ohne Subskription Fehler. Die unten verlinkte Seite hilft bei beidem. Geben Sie dem Cluster einen zweiten Link in einem anderen Netz, und machen Sie weiter Backups, denn ein Replikat übernimmt auch Ihre Fehler.
checks:
  measured: der Ausfall von VM 100 nach dem Stromausfall ist gemessen
  second-pool: PMX1 hat mehr als einen Pool
steps:
  create:
    chapter: Zwei Nodes
    title: Einen Cluster erstellen
    idea: Ein **Cluster** ist eine Gruppe von Servern, die Sie gemeinsam verwalten. Jeder Server darin ist ein **Node** (Knoten). Alle Nodes teilen sich eine Konfiguration.
    task: Erstellen Sie auf PMX1 einen Cluster namens demo. Link 0 ist die Adresse, über die PMX1 mit dem anderen Node sprechen wird; nehmen Sie 10.10.10.11.
    warnings:
      free: Das war PMX2, der nun keinem anderen Cluster mehr beitreten kann. Setzen Sie den Schritt zurück und erstellen Sie den Cluster auf PMX1.
      one-link: Die nächsten Schritte verwenden nur Link 0. Setzen Sie den Schritt zurück und erstellen Sie den Cluster ohne zweiten Link.
      powered: Eine Maschine ist aus. Schalten Sie sie im Bild ein oder setzen Sie den Schritt zurück.
      other-link: Link 0 liegt in einem anderen Netz, in dem PMX2 nicht nach PMX1 suchen wird. Setzen Sie den Schritt zurück und nehmen Sie 10.10.10.11.
    done: PMX1 ist jetzt ein Cluster aus einem Node.
  join:
    title: Den zweiten Node aufnehmen
    task: Lassen Sie PMX2 dem Cluster von PMX1 beitreten, mit 10.10.10.12 als Link 0. Das root-Passwort ist `proxmox`. Im Terminal ist 192.0.2.11 die LAN-Adresse von PMX1. Sein Fingerprint ist eine Prüfsumme, die ihn ausweist; bestätigen Sie ihn mit `yes`.
    warnings:
      powered: Eine Maschine ist aus. Schalten Sie sie im Bild ein oder setzen Sie den Schritt zurück.
      own-cluster: PMX2 hat jetzt einen eigenen Cluster. Setzen Sie den Schritt zurück und treten Sie bei, statt einen Cluster zu erstellen.
      other-link: Der Beitritt hängt, weil Link 0 von PMX2 in einem anderen Netz liegt als der von PMX1. Setzen Sie den Schritt zurück und nehmen Sie 10.10.10.12.
    done: Jeder Node kann jetzt beide verwalten.
  lose:
    chapter: Das Quorum verlieren
    title: PMX2 vom Strom trennen
    idea: Ein Node kann nicht erkennen, ob ein stummer Nachbar ausgefallen oder nur abgeschnitten ist. Deshalb hat jeder Node eine **Stimme** und darf nur etwas ändern, solange er mehr als die Hälfte aller Stimmen sieht. Diese Mehrheit heißt **Quorum**.
    task: Trennen Sie PMX2 vom Strom und beobachten Sie PMX1 im Bild. Die Linien zwischen den Nodes sind ihre Netze; den Rechner zeuge brauchen Sie erst später.
    predict:
      question: Was passiert, wenn PMX2 ausfällt?
      options:
        keeps: PMX1 behält das Quorum
        loses: PMX1 verliert das Quorum
      why: Eine von zwei Stimmen ist genau die Hälfte und damit keine Mehrheit.
    warnings:
      spared: &Maschine Das war die falsche Maschine. Setzen Sie den Schritt zurück und versuchen Sie es erneut.
    done: PMX1 ist intakt, aber allein.
  refused:
    title: Versuchen, die VM zu starten
    task: VM 100 liegt auf PMX1 und braucht nichts von PMX2. Versuchen Sie, sie zu starten, und lesen Sie die Fehlermeldung.
    questions:
      answer:
        question: Was tut PMX1, solange PMX2 aus ist?
        why: In der Fehlermeldung steht „no quorum“.
        options:
          started: Er startet die VM
          no-quorum: Er lehnt ab, weil er kein Quorum hat
          no-disk: Er lehnt ab, weil eine Disk fehlt
    done: Bei nur zwei Stimmen blockiert der Ausfall eines Nodes auch den anderen.
  return:
    title: PMX2 zurückholen
    task: Wählen Sie „PMX2 einschalten“ und warten Sie, bis er gebootet hat.
    warnings:
      spared: *Maschine
    done: Mit beiden Stimmen kehrt das Quorum von selbst zurück.
  start:
    title: Die VM starten
    task: Starten Sie VM 100 auf PMX1 noch einmal und warten Sie, bis sie gebootet hat.
    warnings:
      whole: &Ausfall Eine Maschine ist aus oder abgeschnitten. Setzen Sie den Schritt zurück, oder beheben Sie das im Bild und lassen Sie die Zeit laufen.
    done: Die VM läuft und schreibt Daten. Als Nächstes soll der Cluster den Ausfall eines Nodes verkraften.
  witness:
    chapter: Die dritte Stimme
    title: Den Zeugen vorbereiten
    idea: Ein **QDevice** ist eine dritte Stimme von einem kleinen Rechner, auf dem keine VMs laufen. Bei Ihnen ist das ein Debian-Host namens zeuge, unter „Cluster“ die Raute. Er spricht mit Corosync, dem Dienst, mit dem die Nodes ihre Stimmen zählen.
    task: Installieren Sie `corosync-qnetd` auf zeuge. Das ist der erste von vier Befehlen in diesem Kapitel.
    warnings:
      whole: *Ausfall
      other-package: Dieses Paket gehört auf die Nodes. Installieren Sie auf zeuge `corosync-qnetd`.
    done: Der Zeuge ist bereit.
  packages:
    title: Beide Nodes vorbereiten
    task: Installieren Sie `corosync-qdevice` auf PMX1 und dann auf PMX2. Jeder hat im Terminal einen eigenen Tab.
    warnings:
      whole: *Ausfall
    done: Beide Nodes können jetzt mit dem Zeugen sprechen.
  vote:
    title: Die dritte Stimme hinzufügen
    task: Verbinden Sie auf PMX1 den Cluster mit zeuge (192.0.2.20). Beantworten Sie die Frage mit `yes` und tippen Sie dann das Passwort `proxmox`, das unsichtbar bleibt.
    warnings:
      whole: *Ausfall
      aborted: Die Einrichtung wurde mittendrin abgebrochen. Setzen Sie den Schritt zurück oder wiederholen Sie den Befehl mit `--force` am Ende.
    done: Der Cluster hat drei Stimmen.
  lose-again:
    title: Noch einmal den Strom trennen
    task: Wiederholen Sie den Versuch. Trennen Sie PMX2 vom Strom und achten Sie auf die Stimmen von PMX1.
    predict:
      question: Was passiert diesmal, wenn PMX2 ausfällt?
      options:
        keeps: PMX1 behält das Quorum
        loses: PMX1 verliert das Quorum
      why: PMX1 und das QDevice haben zwei von drei Stimmen.
    warnings:
      spared: *Maschine
    done: Jetzt darf ein Node ausfallen, ohne den anderen zu blockieren.
  return-again:
    title: PMX2 wieder zurückholen
    task: Wählen Sie „PMX2 einschalten“ und warten Sie, bis er gebootet hat.
    warnings:
      spared: *Maschine
    done: Das Quorum ist gesichert. Fiele aber PMX1 aus, hätte PMX2 die Disk der VM nicht.
  pool:
    chapter: Replikation
    title: Einen Pool auf PMX2 erstellen
    idea: Das Dateisystem **ZFS** fasst Disks zu einem **Pool** zusammen; in einem **Mirror** enthält jede Disk alle Daten. Die Disk von VM 100 liegt im Pool tank auf PMX1. Für eine Kopie braucht PMX2 einen gleichnamigen Pool.
    task: Erstellen Sie auf PMX2 den Pool tank als Mirror aus den beiden NVMe-Disks. Scrollen Sie im Menü des Nodes bis „ZFS“. Im Terminal legt `ashift=12` fest, dass ZFS Blöcke von mindestens 4 KiB schreibt.
    warnings:
      whole: *Ausfall
      other-name: Der Pool auf PMX2 muss tank heißen. Setzen Sie den Schritt zurück und erstellen Sie ihn neu.
      other-node: Dieser Pool liegt auf PMX1. Setzen Sie den Schritt zurück und erstellen Sie ihn auf PMX2.
      no-mirror: Dieser Pool ist kein Mirror. Setzen Sie den Schritt zurück und wählen Sie das RAID-Level „Mirror“.
      other-disks: Dieser Mirror enthält eine SATA-Disk, und ein Mirror schreibt nur so schnell wie seine langsamste Disk. Setzen Sie den Schritt zurück und wählen Sie nur die beiden NVMe-Disks.
    done: Jeder Node hat seinen eigenen Pool namens tank.
  storage:
    title: Den Storage für beide Nodes freigeben
    idea: Ein **Storage** ist der Eintrag, über den Proxmox VE die Disks von VMs in einem Pool ablegt. Er gilt für den ganzen Cluster und nennt die Nodes, die ihn nutzen dürfen. Der Storage tank nennt bisher nur PMX1.
    task: Bearbeiten Sie den Storage tank so, dass er PMX1 und PMX2 nennt.
    warnings:
      whole: *Ausfall
      one-node: Der Storage nennt jetzt nur PMX2. Bearbeiten Sie ihn noch einmal und wählen Sie beide Nodes.
      images: Der Storage erlaubt keine VM-Disks mehr. Bearbeiten Sie ihn und wählen Sie unter „Inhalt“ auch „Disk-Image“, oder setzen Sie den Schritt zurück.
      disabled: Der Storage ist deaktiviert. Bearbeiten Sie ihn und setzen Sie den Haken bei „Aktivieren“, oder setzen Sie den Schritt zurück.
    alreadyDone: Bleibt beim Anlegen des Pools „Storage hinzufügen“ angehakt, trägt Proxmox VE den Node selbst in den gleichnamigen Storage ein.
    done: Der Storage tank nennt jetzt beide Nodes. Über diesen Eintrag, der für den ganzen Cluster gilt, legt jeder die Disks von VMs in seinem Pool ab.
  replicate:
    title: Die VM replizieren
    idea: Die **Replikation** (Replizierung) kopiert die Disk einer VM nach Zeitplan auf einen anderen Node. Nach dem ersten Lauf überträgt sie nur noch die Änderungen. Die Kopie, das **Replikat**, ist immer so alt wie der letzte Lauf.
    task: Erstellen Sie für VM 100 einen Replikationsjob mit dem Ziel PMX2 und dem Zeitplan `*/5` (alle fünf Minuten). Warten Sie den ersten Lauf ab.
    warnings:
      early: Zu früh! Bis der erste Lauf fertig ist, gibt es die Disk nur auf PMX1. Setzen Sie den Schritt zurück.
      whole: *Ausfall
      other-schedule: Der Job hat einen anderen Zeitplan. Bearbeiten Sie ihn und tragen Sie `*/5` ein, oder setzen Sie den Schritt zurück.
      disabled: Der Job ist deaktiviert und läuft deshalb nie. Bearbeiten Sie ihn und setzen Sie den Haken bei „Aktiviert“, oder setzen Sie den Schritt zurück.
    done: PMX2 hat ein Replikat. Starten würde es noch niemand.
  ha:
    chapter: Den Stecker ziehen
    title: Hochverfügbarkeit einschalten
    idea: Die **Hochverfügbarkeit (HA)** startet die VMs eines ausgefallenen Nodes auf einem anderen neu. Sie kümmert sich nur um VMs, die Sie als **Ressource** eintragen. Ein Node mit solchen VMs startet sich selbst neu, wenn er das Quorum verliert, damit keine VM doppelt läuft; das heißt **Fencing**.
    task: Tragen Sie VM 100 als HA-Ressource ein und warten Sie, bis HA sie übernommen hat.
    warnings:
      whole: *Ausfall
      replica: VM 100 wird nicht mehr repliziert. Aktivieren Sie ihren Job wieder oder setzen Sie den Schritt zurück.
      other-state: HA hält eine VM nur im Zustand „started“ am Laufen. Bearbeiten Sie die Ressource und wählen Sie diesen Zustand, oder setzen Sie den Schritt zurück.
    done: Alles ist bereit für den Ernstfall.
  plug:
    title: Bei PMX1 den Stecker ziehen
    task: Trennen Sie PMX1 vom Strom und beobachten Sie VM 100 im Bild. Die Uhr läuft im Zeitraffer.
    predict:
      question: Wie lange fällt VM 100 aus?
      options:
        seconds: Weniger als eine Minute
        minutes: Eine bis sechs Minuten
        longer: Mehr als sechs Minuten
      why: HA muss warten, bis das Fencing PMX1 sicher gestoppt hätte. Erst dann bootet die VM auf PMX2.
    warnings:
      other-plug: *Maschine
      measured: VM 100 wurde verschoben, also gibt es keinen Ausfall zu messen. Setzen Sie den Schritt zurück und trennen Sie dann PMX1 vom Strom.
    done: HA hat die VM ohne Ihr Zutun auf PMX2 neu gestartet. Das Bild zeigt Ausfallzeit und Datenverlust. Die Replikation ruht, bis PMX1 zurück ist.
  power-on:
    title: PMX1 zurückholen
    idea: Der Neustart auf einem anderen Node heißt **Failover**. Die VM bleibt auf PMX2, und ihr Replikationsjob kehrt die Richtung um. Sein nächster Lauf überschreibt die alte Disk auf PMX1.
    task: Wählen Sie „PMX1 einschalten“ und warten Sie, bis die VM dorthin repliziert ist.
    warnings:
      other-plug: *Maschine
    done: Beide Nodes sind online, und PMX1 hat ein Replikat für den nächsten Ausfall.
  find:
    chapter: Ein Störfall
    title: Den Fehler finden
    idea: Ein Kollege hat gerade auf PMX1 „aufgeräumt“. Die VM läuft noch, aber ihre Replikation ist fehlgeschlagen. Das Replikat veraltet, und bei einem Failover ginge alles seit dem letzten erfolgreichen Lauf verloren.
    task: Lesen Sie auf PMX2 das Log des Replikationsjobs und finden Sie die Ursache. Scrollen Sie im Menü des Nodes bis „Replizierung“.
    questions:
      cause:
        question: Warum schlägt die Replikation fehl?
        why: Im Log steht `Connection refused` für Port 22. Das ist SSH, der Dienst zur Fernanmeldung, über den die Replikation ihre Daten schickt.
        options:
          full: Der Pool auf PMX1 ist voll
          ssh: PMX1 lehnt Verbindungen zu Port 22 (SSH) ab
          quorum: Der Cluster hat kein Quorum
    done: Ihr Kollege hat den SSH-Dienst gestoppt, den die Replikation braucht. HA bemerkt so einen Fehler nicht; überwachen Sie deshalb Ihre Replikationsjobs.
  repair:
    title: Die Replikation reparieren
    task: Starten Sie auf PMX1 den SSH-Dienst; `ssh` und `sshd` sind zwei Namen dafür. Führen Sie dann zur Probe auf PMX2 den Replikationsjob sofort aus.
    done: Die Replikation läuft wieder. Sie haben einen Cluster aufgebaut, ausfallen lassen und repariert.
