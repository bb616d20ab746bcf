title: Das schwächste Glied verbessern
intro: "Wie der Shop hängt ein anderer Dienst von Teilen in Serie ab: Internetleitung (99,5 %), Router (99,95 %), Server (99,9 %) und Anwendung (99,9 %). Finden Sie heraus, welches Teil Sie verdoppeln sollten."
onHardware: Ihre eigene Kette ist länger, denn auch Strom, Kühlung, DNS und Zertifikate gehören dazu. Prüfen Sie bei jedem Ausfall der letzten Jahre, welches Teil ihn verursacht hat.
steps:
  chain:
    title: Die Kette berechnen
    task: Berechnen Sie die Verfügbarkeit des ganzen Dienstes auf zwei Nachkommastellen. Das Blockdiagramm zeigt zunächst die Kette des Shops. Passen Sie seine Blöcke an, um Ihr Ergebnis zu prüfen.
    hints:
      - "Multiplizieren Sie alle vier Verfügbarkeiten: 0,995 · 0,9995 · …"
    questions:
      a:
        question: Wie hoch ist die Verfügbarkeit der Kette?
        why: Bei Teilen in Serie multiplizieren Sie die Verfügbarkeiten.
        errors:
          weakest: Das ist das schwächste Teil allein. Die Verfügbarkeit der ganzen Kette liegt darunter.
          mean: Das ist der Mittelwert. Multiplizieren Sie die Verfügbarkeiten stattdessen.
    done: Solange die Ausfallzeiten klein sind, können Sie sie auch addieren. Das Ergebnis ist fast dasselbe.
  line:
    title: Eine zweite Leitung ergänzen
    task: Eine zweite, unabhängige Leitung mit ebenfalls 99,5 % kommt dazu. Eine von beiden genügt. Berechnen Sie die Ausfallzeit des Paars.
    hints:
      - Jede Leitung fällt 0,5 % der Zeit aus. Bei parallelen Teilen multiplizieren Sie diese Anteile.
      - Ein Jahr hat 8.760 h. Rechnen Sie also 0,005 · 0,005 · 8.760 · 60 min.
    questions:
      pair:
        question: Wie lange sind pro Jahr beide Leitungen zugleich ausgefallen?
        why: Beide zugleich fehlen in 0,5 % von 0,5 % des Jahres.
        errors:
          one-line: Das ist die Ausfallzeit einer einzelnen Leitung.
          halved: Das ist die halbe Ausfallzeit einer Leitung. Multiplizieren Sie die Zeitanteile, in denen die beiden ausfallen.
    done: Gemeinsame Ursachen sind nicht eingerechnet. Liegen beide Leitungen im selben Graben, kappt ein Bagger beide.
  offer:
    title: Das beste Angebot wählen
    task: Gehen Sie von der ursprünglichen Kette aus und wählen Sie eines von drei Angeboten. 5 % der Ausfallzeit des Servers haben eine gemeinsame Ursache, gegen die ein zweiter Server nicht hilft.
    hints:
      - Wer ein Teil verdoppelt, spart fast dessen ganze Ausfallzeit. Berechnen Sie also für jedes Teil die Ausfallzeit pro Jahr und teilen Sie sie durch den Preis.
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
