title: Das schwächste Glied verbessern
intro: "Ein Dienst hängt von vier Komponenten ab: Leitung 99,5 %, Router 99,95 %, Server 99,9 %, Anwendung 99,9 %. Fällt eine aus, steht der Dienst."
onHardware: "Ihre Kette ist länger: Strom, Kühlung, DNS, Zertifikate. Fragen Sie bei jedem Ausfall der letzten Jahre, welches Glied es war."
steps:
  chain:
    title: Die Kette berechnen
    task: Berechnen Sie die Gesamtverfügbarkeit auf zwei Nachkommastellen, von Hand oder im Blockdiagramm auf dieser Seite.
    hints:
      - 0,995 · 0,9995 · …
    questions:
      a:
        question: Wie hoch ist die Verfügbarkeit der Kette?
        why: In der Serie wird multipliziert.
        errors:
          weakest: Das ist nur das schwächste Glied. Die Kette ist schwächer.
          mean: Das ist der Mittelwert.
    done: Solange die Ausfallzeiten klein sind, können Sie sie auch addieren. Das Ergebnis ist fast dasselbe.
  line:
    title: Eine zweite Leitung ergänzen
    task: Eine zweite, unabhängige Leitung mit ebenfalls 99,5 % kommt dazu. Eine von beiden genügt. Berechnen Sie die Ausfallzeit des Paars.
    hints:
      - "Beide fehlen: (1 − A) · (1 − A)."
      - (1 − A) · (1 − A) · 8.760 · 60 min
    questions:
      pair:
        question: Wie lange sind pro Jahr beide Leitungen zugleich ausgefallen?
        why: 0,005 · 0,005 eines Jahres.
        errors:
          one-line: So lange fehlt eine allein.
          halved: Die Nichtverfügbarkeiten werden multipliziert, nicht halbiert.
    done: Gemeinsame Ursachen sind nicht eingerechnet. Liegen beide Leitungen im selben Graben, kappt ein Bagger beide.
  offer:
    title: Das beste Angebot wählen
    task: Gehen Sie von der ursprünglichen Kette aus und wählen Sie eines von drei Angeboten. 5 % der Serverausfälle träfen beide Server.
    hints:
      - Redundanz beseitigt fast die ganze Ausfallzeit einer Komponente. Vergleichen Sie (1 − A) · 8.760 h / Preis.
    questions:
      best:
        question: Welches Angebot spart pro Euro die meiste Ausfallzeit?
        options:
          router:
            text: Zweiter Router, 300 €
            why: Das spart etwa {router} h im Jahr.
          line:
            text: Zweite Leitung eines anderen Anbieters, 1.200 €
            why: Das spart etwa {line} h im Jahr.
          server:
            text: Zweiter Server, 5.000 €
            why: Das spart etwa {server} h im Jahr.
    done: Vergleichen Sie gesparte Ausfallzeit und Preis. Ein zweiter Server kann sich trotzdem lohnen, um Daten zu schützen.
