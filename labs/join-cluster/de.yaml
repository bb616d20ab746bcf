title: Cluster erstellen und beitreten
intro: Die Lektion hat gezeigt, was es bringt, zwei Server zum Cluster zu verbinden. Jetzt verbinden Sie PMX1 und PMX2 selbst und prüfen, ob beide ihre Konfiguration teilen.
afterFirstHour: In „Cluster aufbauen“ haben Sie schon einen Cluster erstellt und den zweiten Node aufgenommen. Neu sind hier ein zweiter Corosync-Link und ein Blick in das gemeinsame Verzeichnis `/etc/pve`.
onHardware: Befehle und Dialoge sind dieselben. Prüfen Sie vorher, ob die Uhren übereinstimmen, die Hostnamen endgültig sind und die Latenz unter 5 ms liegt. Geben Sie jedem Corosync-Netz eigene Ports und einen eigenen Switch.
steps:
  create:
    title: Cluster anlegen
    task: "Legen Sie auf PMX1 einen Cluster mit beliebigem Namen an. Corosync erhält zwei Netzverbindungen (Links), damit eine ausfallen darf: 10.10.10.11 als Link 0 und 10.10.20.11 als Link 1. Im Terminal heißt der Befehl `pvecm create`."
    warnings:
      free: PMX2 hat einen eigenen Cluster und kann keinem anderen mehr beitreten. Setzen Sie den Schritt zurück und legen Sie den Cluster auf PMX1 an.
      other-links: Der Cluster hat nicht diese beiden Links, und anlegen lässt er sich nur einmal. Setzen Sie den Schritt zurück und geben Sie beide Adressen an. Im Dialog erhalten Sie Link 1 mit „Hinzufügen“, der Befehl hat dafür `--link0` und `--link1`.
      order: Die Adressen haben andere Link-Nummern, als PMX2 verwenden wird. Setzen Sie den Schritt zurück und nehmen Sie 10.10.10.11 als Link 0 und 10.10.20.11 als Link 1.
    hints:
      - Ohne weitere Angaben bekommt ein Cluster nur einen Link. Geben Sie beide schon beim Anlegen an.
      - "`pvecm create NAME --link0 ADRESSE --link1 ADRESSE`"
    done: PMX1 ist jetzt ein Cluster aus einem Node. Der Name des Clusters lässt sich später nicht ändern.
  join:
    title: PMX2 hinzufügen
    task: Lassen Sie PMX2 dem Cluster von PMX1 (192.0.2.11) beitreten, mit 10.10.10.12 als Link 0 und 10.10.20.12 als Link 1. Das root-Passwort ist „proxmox“. Im Terminal heißt der Befehl `pvecm add`.
    warnings:
      own-cluster: PMX2 hat einen eigenen Cluster und kann keinem anderen mehr beitreten. Setzen Sie den Schritt zurück und treten Sie bei, statt einen Cluster anzulegen.
      other-links: PMX2 ist mit anderen Link-Adressen beigetreten. Setzen Sie den Schritt zurück und verwenden Sie 10.10.10.12 als Link 0 und 10.10.20.12 als Link 1.
    hints:
      - Der Beitritt geht vom neuen Node aus, also von PMX2. Jeder Link muss im selben Netz liegen wie der Link mit dieser Nummer auf PMX1. Im Terminal bestätigen Sie den Fingerprint mit `yes`.
      - "`pvecm add 192.0.2.11 --link0 ADRESSE --link1 ADRESSE`"
    done: PMX2 hat sein eigenes `/etc/pve` durch das des Clusters ersetzt. Einstellungen lassen sich ab jetzt nur ändern, solange beide Nodes online sind. Den Grund erklärt die Lektion zum Quorum.
  share:
    title: Das Cluster-Dateisystem testen
    task: Legen Sie auf PMX1 die leere Datei `/etc/pve/probe.txt` an, zum Beispiel mit `touch /etc/pve/probe.txt`. Listen Sie dann auf PMX2 das Verzeichnis mit `ls /etc/pve` auf.
    warnings:
      local-file: Sie haben `/root/probe.txt` angelegt. Geteilt werden nur Dateien unter `/etc/pve`.
    hints:
      - "Auf PMX1: `echo TEXT > DATEI`. Auf PMX2: `cat DATEI`"
    questions:
      visible:
        question: Zeigt `ls /etc/pve` die Datei auch auf PMX2?
        why: Prüfen Sie, ob `ls /etc/pve` im Terminal von PMX2 `probe.txt` auflistet.
        options:
          listed:
            text: Ja
            why: Das Cluster-Dateisystem hat `probe.txt` sofort auf PMX2 übertragen, denn beide Nodes teilen sich `/etc/pve`.
          missing: Nein
    done: Der Cluster hält `/etc/pve` auf allen Nodes gleich. Storages, Benutzer und Gäste konfigurieren Sie deshalb nur einmal.
mistake:
  title: Beitreten mit Gast
  task: Auf PMX2 gibt es schon eine VM, und trotzdem soll er beitreten.
  done: Der Beitritt wird abgelehnt, denn er würde `/etc/pve` auf PMX2 ersetzen und damit auch die Einstellungen der VM. Außerdem könnte ihre ID im Cluster schon vergeben sein.
wayBack:
  title: Erst den Gast entfernen, dann beitreten
  task: Diese VM ist leer und kann gelöscht werden. Eine echte würden Sie vorher sichern (`vzdump`) und nach dem Beitritt unter einer freien ID wiederherstellen.
  done: Ein Node darf beim Beitritt keine Gäste haben.
