// A form with `hx-boost` is sent without leaving the place: what is open stays open, what was typed elsewhere stays typed,
// and what is refused is said beside the button. Without scripts the same form loads the same page anew.
(() => {
  const LOGGED_OUT = "登录已经过期，没有办理。请刷新本页后再按一次。";
  const NO_ANSWER = "没有收到答复，不知道办成没有。您填的内容还在，请先另开一页看一下，没有办成再按一次。";
  const TYPED = "textarea, select, input:not([type=hidden]):not([type=file])";
  const all = (selector) => [...document.querySelectorAll(selector)];
  const edited = new WeakSet();

  // The same thing in the page before and after, wherever it has moved to.
  const foldName = (fold) => fold.querySelector("summary").textContent + (fold.closest("tr")?.cells[0].textContent ?? "");
  const formName = (form) => form.getAttribute("action") + [...form.querySelectorAll("[type=hidden]:not([name^='was.'])")].map((one) => one.value);
  const fieldName = (field) => formName(field.form) + field.name + (/radio|checkbox/.test(field.type) ? field.value : "");

  function sayBeside(form, sentence) {
    const line = Object.assign(document.createElement("p"), { className: "refusal", textContent: sentence });
    line.setAttribute("role", "alert");
    (form.closest(".tasks > li") ?? form).append(line);
    line.scrollIntoView({ block: "nearest" });
  }

  function sentenceOf(answer) {
    if (answer.status === 401) return LOGGED_OUT;
    const page = new DOMParser().parseFromString(answer.responseText, "text/html");
    return page.getElementById("sentence")?.textContent ?? NO_ANSWER;
  }

  // Returns what puts it back.
  function remember(sent) {
    const open = new Set(all("details[open]").map(foldName));
    const others = all(TYPED).filter((field) => edited.has(field) && field.form !== sent);
    const typed = new Map(others.map((field) => [fieldName(field), field]));
    const part = all(".part").indexOf(sent.closest(".part"));
    return () => {
      for (const fold of all("details")) fold.open = fold.open || open.has(foldName(fold));
      for (const field of all(TYPED)) {
        const before = typed.get(fieldName(field));
        if (before) edited.add(Object.assign(field, { value: before.value, checked: before.checked }));
      }
      const heading = (all(".part")[part] ?? document).querySelector("h1, h2");
      heading.after(Object.assign(document.createElement("p"), { className: "done", textContent: "已办理" }));
      heading.tabIndex = -1;
      heading.focus();   // the heading is the answer, and the keyboard goes on from there
      document.getElementById("told").textContent = "已办理";
    };
  }

  document.addEventListener("input", (event) => edited.add(event.target));
  document.addEventListener("htmx:beforeRequest", () => {
    all(".refusal").forEach((line) => line.remove());
    document.getElementById("told").textContent = "";
  });
  document.addEventListener("htmx:beforeSwap", ({ detail }) => {
    const form = detail.requestConfig.elt.closest("form");
    if (form?.method !== "post") return;
    if (detail.isError) sayBeside(form, sentenceOf(detail.xhr));
    else document.addEventListener("htmx:afterSwap", remember(form), { once: true });
    detail.isError = false;
  });
  for (const failure of ["htmx:sendError", "htmx:timeout"]) {
    document.addEventListener(failure, ({ target }) => target.method === "post" && sayBeside(target, NO_ANSWER));
  }
  // The next task moves up under the pointer: the second half of a double click must not decide it.
  document.addEventListener("click", (event) => {
    if (event.detail > 1 && event.target.closest("form button")) event.preventDefault();
  }, true);
})();
