/** Empty in place of Node's types, which a library asks for by name, and which declare JavaScript that browsers lack. */
