import type { Invocation } from '../frame/action';
import { FINE } from '../frame/exit';

/*
 * Both scripts ask `quorate __complete` at each Tab, so they never go out of date. It prints a word, a tab and a
 * description on each line. When it prints nothing, the shell completes file names.
 */

/** Also for bash 3.2, which macOS ships. */
const BASH = `_quorate() {
  local word rest
  COMPREPLY=()
  while IFS=$'\\t' read -r word rest; do
    printf -v word %q "$word"
    COMPREPLY+=("$word")
  done < <(quorate __complete -- "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
}
complete -o default -F _quorate quorate`;

const ZSH = `#compdef quorate
_quorate() {
  local word about
  local -a found
  quorate __complete -- "\${(@)words[2,CURRENT]}" 2>/dev/null | while IFS=$'\\t' read -r word about; do
    found+=("\${word//:/\\\\:}\${about:+:$about}")
  done
  if (( $#found )); then _describe quorate found; else _files; fi
}
if [[ $funcstack[1] == _quorate ]]; then _quorate; else compdef _quorate quorate; fi`;

export async function printScript({ args: [shell], output }: Invocation): Promise<number> {
  const script = shell === 'zsh' ? ZSH : BASH;
  await output.result({ shell, script }, () => script);
  return FINE;
}
