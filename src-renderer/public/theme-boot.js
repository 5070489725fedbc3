/*
 * Sets the theme and the interface size before the first paint, so that nothing flashes or jumps. A file of its own because
 * the content security policy allows no inline script, and classic because a module would run after the first paint. The
 * settings decide later (in shell/look/); this is what they said last time.
 */
(function () {
  var theme = null;
  var size = null;
  try {
    theme = localStorage.getItem('quorate.theme');
    size = Number(localStorage.getItem('quorate.interfaceSize'));
  } catch (error) {
    // No storage: the system decides.
  }
  if (theme !== 'light' && theme !== 'dark') {
    theme = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
  }
  document.documentElement.dataset.theme = theme;
  if (size >= 90 && size <= 150) document.documentElement.style.setProperty('--scale', size / 100);
})();

// By then all scripts have run or failed. Before that, index.html says that it is loading.
addEventListener('load', function () {
  document.documentElement.dataset.loaded = '';
});
