title: Die letzten Single Points of Failure finden
intro: Ein Single Point of Failure (SPoF) ist ein Teil, dessen Ausfall den Dienst stoppt. Suchen Sie solche Teile in diesem Dual Node. PMX1 und PMX2 haben gespiegelte Disks, je zwei Netzteile, Replikation und HA. Beide hängen an einem Switch und einer unterbrechungsfreien Stromversorgung (USV). Das QDevice läuft als VM auf PMX1.
onHardware: Verfolgen Sie im Rack jedes Kabel bis zur Wand. Sein Ausfall kann einen Node abstürzen lassen, also sichern und replizieren Sie zuerst alle Gäste. Ziehen Sie dann in einem Wartungsfenster ein Kabel nach dem anderen.
steps:
  built:
    title: Den bestehenden Aufbau prüfen
    task: Überlegen Sie für jedes Teil, was bei seinem Ausfall passiert. Die kurze Unterbrechung durch einen Failover zählt dabei nicht.
    hints:
      - "Prüfen Sie zwei Dinge: Erreichen die Anwender noch einen Node, und hat dieser Node Quorum?"
      - Zählen Sie die verbleibenden Stimmen, einmal ohne PMX1 und einmal ohne PMX2. Denken Sie daran, wo das QDevice läuft.
    questions:
      parts:
        question: Welche Teile stoppen den Dienst, wenn sie allein ausfallen?
        options:
          switch:
            text: Der Switch
            why: Ohne Switch sieht kein Node den anderen und kein Anwender die VM.
          ups:
            text: Die USV
            why: Sie versorgt alle Geräte.
          PMX1:
            text: Der Node PMX1
            why: Mit PMX1 fällt das QDevice aus. PMX2 hat dann nur eine von drei Stimmen und startet nichts.
          PMX2:
            text: Der Node PMX2
            why: PMX1 und das QDevice haben zwei von drei Stimmen. PMX1 übernimmt.
          psu:
            text: Ein Netzteil von PMX1
            why: PMX1 hat ein zweites.
          disk:
            text: Eine Disk im Mirror von PMX1
            why: Die zweite Disk hat alle Daten.
    done: PMX1 übersieht man leicht. Die Server sind zwar gleich, aber mit PMX1 fällt auch die Stimme des QDevice weg.
  witness:
    title: Mit externem QDevice prüfen
    task: Das QDevice läuft jetzt auf einem eigenen Rechner an derselben USV. Prüfen Sie die Teile erneut.
    hints:
      - Nur für PMX1 hat sich etwas geändert.
    questions:
      parts:
        question: Welche Teile stoppen den Dienst, wenn sie allein ausfallen?
        options:
          switch:
            text: Der Switch
            why: Ohne Switch sieht kein Node den anderen und kein Anwender die VM.
          ups:
            text: Die USV
            why: Sie versorgt alle Geräte.
          PMX1:
            text: Der Node PMX1
            why: PMX2 und das QDevice haben zwei von drei Stimmen. PMX2 übernimmt.
          PMX2:
            text: Der Node PMX2
            why: PMX1 und das QDevice haben zwei von drei Stimmen. PMX1 übernimmt.
          psu:
            text: Ein Netzteil von PMX1
            why: PMX1 hat ein zweites.
          disk:
            text: Eine Disk im Mirror von PMX1
            why: Die zweite Disk hat alle Daten.
    done: Zwei Single Points of Failure bleiben. Um sie zu beseitigen, brauchen Sie einen zweiten Switch und eine zweite USV an einem anderen Stromkreis.
