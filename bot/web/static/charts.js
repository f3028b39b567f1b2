// The table of a `figure.counts` as columns, one small chart for each of its rows, all to one scale.
// The table stays for who listens, for paper and for phones, which never load the library.
(() => {
  const LIBRARY = document.currentScript.dataset.library;
  const wide = matchMedia("screen and (min-width: 1081px)");
  const style = getComputedStyle(document.documentElement);
  const token = (name) => style.getPropertyValue(`--${name}`).trim();
  let loaded, drawn = [];

  function load() {
    loaded = loaded ?? new Promise((onload) => {
      document.head.append(Object.assign(document.createElement("script"), { src: LIBRARY, onload }));
    });
    return loaded;
  }

  const counts = (row) => [...row.querySelectorAll("td")].map((cell) => Number(cell.textContent));

  function columns(heads, row, most) {
    const text = { fontFamily: token("face"), fontSize: parseFloat(style.fontSize) * 0.875 };
    return {
      animation: false,
      grid: { left: 0, right: 0, top: 26, bottom: 28 },
      xAxis: {
        data: heads,
        axisTick: { show: false },
        axisLine: { lineStyle: { color: token("rule") } },
        axisLabel: { ...text, color: token("soft"), interval: 0 },
      },
      yAxis: { show: false, max: most },
      series: [{
        type: "bar",
        silent: true,
        barMaxWidth: 30,
        data: counts(row).map((count) => count || null),
        color: token(row.cells[0].classList.contains("late") ? "late" : "soft"),
        label: { ...text, show: true, position: "top", color: token("ink"), formatter: "{c}个" },
      }],
    };
  }

  function draw(figure) {
    const table = figure.querySelector("table"), rows = [...table.tBodies[0].rows];
    const heads = [...table.tHead.rows[0].cells].slice(1).map((cell) => cell.textContent);
    const most = Math.max(3, ...rows.flatMap(counts));
    figure.classList.add("drawn");
    figure.querySelectorAll(".chart").forEach((place, number) => {
      const chart = echarts.init(place);
      chart.setOption(columns(heads, rows[number], most));
      drawn.push(chart);
    });
  }

  async function drawAll() {
    if (!wide.matches) return;
    await load();
    drawn.forEach((chart) => chart.dispose());
    drawn = [];
    document.querySelectorAll("figure.counts").forEach(draw);
  }

  drawAll();
  addEventListener("resize", drawAll);
  document.addEventListener("htmx:afterSwap", drawAll);
})();
