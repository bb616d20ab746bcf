title: Nutzkapazität messen
intro: Wie viel Platz ein RAIDZ den VMs lässt, hängt von ihrer Blockgröße ab. Sie messen das an einem kleinen RAIDZ2, in dem sechs Dateien zu je 1 GiB die Disks ersetzen.
onHardware: "Die Befehle sind dieselben. Die Blockgröße neuer VM-Disks steht am Storage: Rechenzentrum → Storage → Blockgröße. Legen Sie sie fest, bevor die erste VM entsteht."
steps:
  pool:
    title: Ein RAIDZ2 anlegen
    task: Legen Sie auf PMX1 aus `/root/f0` bis `/root/f5` den RAIDZ2-Pool z2 mit `ashift=12` an. Vergleichen Sie dann `zpool list` und `zfs list`.
    predict:
      question: "Sechs Disks zu 1 GiB, zwei davon für Parität: Welche Größe (SIZE) wird `zpool list` zeigen?"
      why: "`zpool list` zählt die Parität mit. Erst `zfs list` zeigt, was für Daten bleibt."
      options:
        raw: Knapp 6 GiB
        net: Knapp 4 GiB
        half: Knapp 3 GiB
    hints:
      - "`zpool create` bekommt zuerst den Namen, dann die Art, dann die Disks."
      - "`zpool create -o ashift=12 z2 raidz2 DISKS`. `/root/f{0..5}` steht für alle sechs."
    warnings:
      files: z2 besteht nicht aus den Dateien `/root/f0` bis `/root/f5`. Löschen Sie den Pool mit `zpool destroy z2` und legen Sie ihn neu an.
      other-layout: Der Pool heißt anders oder ist anders aufgebaut. Löschen Sie ihn mit `zpool destroy` und legen Sie ihn neu an.
      other-ashift: "`ashift` wird beim Anlegen festgelegt. Löschen Sie den Pool mit `zpool destroy z2` und legen Sie ihn mit `-o ashift=12` neu an."
    questions:
      available:
        question: Wie viel Platz ist laut `zfs list` in z2 verfügbar?
        why: Bei AVAIL ist die Parität schon abgezogen.
    done: "`zpool list` zeigt die Rohkapazität einschließlich Parität. Planen Sie mit AVAIL aus `zfs list`."
  small:
    title: Ein Volume mit kleinen Blöcken anlegen
    task: Legen Sie mit `zfs create -V` das Volume (Zvol) z2/v8 mit 256 MiB und einer `volblocksize` von 8 KiB an. ZFS reserviert den Platz dafür im Voraus. Wie viel, steht in der Eigenschaft `refreservation`.
    predict:
      question: Wie viel Platz wird das Volume von 256 MiB reservieren?
      why: Die Reservierung rechnet Parität und Padding jedes Blocks ein. `zfs list` geht davon aus, dass zwei Drittel des Platzes Daten enthalten. Bei 8 KiB ist es nur ein Drittel.
      options:
        same: Etwa seine Größe
        half-more: Etwa das Anderthalbfache
        double: Etwa das Doppelte
    hints:
      - Eigenschaften setzen Sie beim Anlegen mit `-o`. Die Blockgröße lässt sich danach nicht mehr ändern.
      - "`zfs create -V 256M -o volblocksize=8k NAME`, dann `zfs get refreservation NAME`"
    warnings:
      other-size: z2/v8 ist kein Volume mit dieser Größe und Blockgröße. Löschen Sie es mit `zfs destroy z2/v8` und legen Sie es neu an.
      thin: Das Volume reserviert zu wenig, etwa wegen `-s`. Holen Sie das mit `zfs set refreservation=auto z2/v8` nach.
    questions:
      reserved:
        question: Wie viel Platz reserviert z2/v8?
        why: Das Volume reserviert mehr als das Doppelte seiner Größe.
    done: "Jeder Block von 8 KiB belegt 24 KiB: je zwei Sektoren für Daten, Parität und Padding."
  large:
    title: Eine bessere Blockgröße wählen
    task: Legen Sie das Volume z2/v16 mit 256 MiB an. Wählen Sie die Blockgröße so, dass es höchstens 10 % mehr als seine Größe reserviert.
    hints:
      - "Verwenden Sie größere Blöcke. Thin Provisioning (`-s`) hilft nicht: Die Daten belegen später genauso viel."
      - "`zfs create -V 256M -o volblocksize=16k NAME`"
    warnings:
      other-size: z2/v16 ist kein Volume von 256 MiB. Löschen Sie es mit `zfs destroy z2/v16` und legen Sie es neu an.
      thin: Das Volume reserviert zu wenig, etwa wegen `-s`. Holen Sie das mit `zfs set refreservation=auto z2/v16` nach.
      small-blocks: Mit dieser Blockgröße braucht das Volume zu viel Platz, und sie lässt sich nicht ändern. Löschen Sie es mit `zfs destroy z2/v16` und legen Sie es neu an.
    done: Auch ein Block von 16 KiB belegt sechs Sektoren, nur sind jetzt vier davon Daten. Seit Proxmox VE 8.1 haben neue VM-Disks diese Blockgröße.
mistake:
  title: Thin Provisioning mit kleinen Blöcken
  task: Eine alte Anleitung empfiehlt 8 KiB. Das Volume nutzt Thin Provisioning, also fällt nichts auf, bis die VM es füllt.
  done: 256 MiB Daten belegen über 500 MiB, und `volblocksize` lässt sich nachträglich nicht ändern.
wayBack:
  title: In ein neues Volume kopieren
  task: Stoppen Sie die VM, kopieren Sie den Inhalt in ein neues Volume mit Blöcken von 16 KiB und löschen Sie das alte.
  done: In Proxmox VE erledigt das `qm disk move`, sogar bei laufender VM. Wählen Sie als Ziel einen Storage mit der Blockgröße 16k.
