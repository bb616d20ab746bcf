title: QDevice anbinden und prüfen
intro: Zwei Nodes brauchen eine Stimme von außen, um einen Ausfall zu überstehen. Sie geben ihnen ein QDevice und testen dann, was bei dessen Ausfall passiert.
afterFirstHour: In „Cluster aufbauen“ haben Sie schon auf dieselbe Weise ein QDevice eingerichtet. Neu ist hier der Test, was passiert, wenn das QDevice selbst ausfällt.
onHardware: "Das QDevice gehört auf eine Maschine außerhalb des Clusters, nie in eine VM darauf. Öffnen Sie TCP-Port 5403. Ein frisches Debian lehnt das root-Passwort per SSH ab. Setzen Sie dort für die Einrichtung `PermitRootLogin yes`, oder hinterlegen Sie den SSH-Schlüssel des Nodes. Bevor ein dritter Node beitritt: `pvecm qdevice remove`."
steps:
  witness:
    title: Den QDevice-Host vorbereiten
    task: Wechseln Sie ins Terminal der dritten Maschine, „zeuge“. Installieren Sie mit `apt install` das Paket `corosync-qnetd`. Dieser Dienst vergibt die dritte Stimme.
    warnings:
      other-package: "`corosync-qdevice` ist das Paket für die Nodes. Führen Sie auf zeuge `apt install corosync-qnetd` aus."
    hints:
      - "Auf zeuge: `apt install PAKET`"
    done: Eine kleine Debian-Maschine genügt. Sie speichert keine Daten und darf weit weg stehen.
  vote:
    title: Das QDevice einrichten
    task: Installieren Sie auf beiden Nodes den Dienst `corosync-qdevice`, der die Stimme abfragt. Binden Sie dann zeuge (192.0.2.20) mit `pvecm qdevice setup` an. Sein root-Passwort ist „proxmox“.
    warnings:
      force: Die Einrichtung ist mittendrin abgebrochen und hat Zertifikate hinterlassen. Installieren Sie `corosync-qdevice` auf beiden Nodes und wiederholen Sie sie mit `pvecm qdevice setup 192.0.2.20 --force`.
    hints:
      - Zuerst brauchen beide Nodes das Paket. Das Einrichten erledigt dann ein einziger Befehl auf einem von ihnen.
      - "Auf beiden Nodes: `apt install corosync-qdevice`. Dann auf PMX1: `pvecm qdevice setup ADRESSE`. Meldet der Befehl nach einem Fehlversuch „certificate store already initialised“, hängen Sie `--force` an."
    done: Der Cluster erwartet jetzt drei Stimmen statt zwei.
  without:
    title: Das QDevice anhalten
    task: Stoppen Sie auf zeuge mit `systemctl` den Dienst `corosync-qnetd`. Prüfen Sie dann auf PMX1 mit `pvecm status` das Quorum.
    predict:
      question: Was wird mit dem Quorum passieren, wenn das QDevice ausfällt?
      options:
        keeps: Beide Nodes behalten es.
        loses: Beide Nodes verlieren es.
        one-node: Nur PMX1 behält es.
      why: Die Nodes sehen sich weiterhin und haben zusammen zwei von drei Stimmen.
    goals:
      two: PMX1 hat den Ausfall des QDevice erkannt
    warnings:
      host-off: Der ganze Host ist aus. Setzen Sie den Schritt zurück und stoppen Sie nur den Dienst.
      wrong-service: Auf einem Node läuft `corosync-qdevice` nicht mehr. Setzen Sie den Schritt zurück und stoppen Sie nur `corosync-qnetd` auf zeuge.
    hints:
      - "Auf zeuge: `systemctl stop DIENST`. Dann auf PMX1: `pvecm status`"
    questions:
      quorate:
        question: Was zeigt `pvecm status` jetzt in der Spalte „Qdevice“ für die Nodes?
        why: Die Spalte steht in der letzten Tabelle. A (alive) heißt, dass der Dienst auf dem Node läuft, V (vote), dass er die Stimme hat. NA und NV bedeuten das Gegenteil. NMW können Sie ignorieren.
        options:
          vote: "`A,V,NMW`"
          no-vote: "`A,NV,NMW`"
          not-alive: "`NA,NV,NMW`"
    done: Zwei von drei Stimmen genügen. `pvecm status` zeigt jetzt NV (keine Stimme) statt V. Fiele zusätzlich ein Node aus, wäre das Quorum verloren.
  again:
    title: Das QDevice wieder starten
    task: Starten Sie `corosync-qnetd` auf zeuge wieder.
    hints:
      - "`systemctl start DIENST`"
    done: Die Nodes verbinden sich automatisch neu.
mistake:
  title: Das Paket auf PMX2 vergessen
  task: Jemand installiert `corosync-qdevice` nur auf PMX1, und die Einrichtung scheitert. Daraufhin installiert er es auch auf PMX2 und wiederholt den Befehl.
  done: "Auch der zweite Versuch scheitert: „QDevice certificate store already initialised“. Der erste hat auf PMX1 Zertifikate hinterlassen."
wayBack:
  title: Die Einrichtung mit --force wiederholen
  task: Führen Sie `pvecm qdevice setup 192.0.2.20 --force` aus.
  done: "`--force` löscht die übrig gebliebenen Zertifikate und beginnt von vorn."
