/** Words that hold English sentences together, and that no command or name has between spaces. */
const JOINERS = 'the|a|an|is|are|was|has|have|and|or|of|to|not|no|with|in|for|this|that|it';
const SENTENCE = new RegExp(`[a-z] (${JOINERS}) [a-z]|\\b(The|This|No|It) [a-z]`);

/** Whether a part of the text is an English sentence. */
export function hasEnglish(text: string): boolean {
  return SENTENCE.test(text);
}

/** Terms, names and units that Chinese writes as English does. */
const KEPT = new Set(
  `leader follower candidate pre learner raft watch watcher schema shell etcd etcdctl etcdutl quorate kubernetes kubectl kubeadm
  port forward peer pod ssh python node java linux windows macos protobuf messagepack gzip base markdown stdin env mvcc prometheus
  enter esc ctrl shift alt tab get put del delete zlib zstd latin properties lines curl dbx logger
  etcdmanager kratos patroni token null`.split(/\s+/),
);

/** Whether a text without any Chinese has an ordinary word. Abbreviations, flags, paths and placeholders are none. */
export function hasEnglishWord(text: string): boolean {
  if (/\p{Script=Han}/u.test(text) || /^(etcdctl|quorate|npm|https?:)/.test(text)) return false;
  const prose = text.replace(/\{[^}]*\}|--?[\w-]+|\S*[/=_]\S*|\S*\.\w+/g, ' ');
  return (prose.match(/\b[A-Za-z][a-z]{2,}\b/g) ?? []).some((word) => !KEPT.has(word.toLowerCase()));
}
